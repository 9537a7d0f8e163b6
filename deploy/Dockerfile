# An image of `leto`. Build it from the root of the repository:
#   docker build -f deploy/Dockerfile -t leto .

FROM node:26-bookworm-slim AS build
WORKDIR /source
COPY . .
# `npm run pack` builds the programs.
RUN npm ci --ignore-scripts && npm run pack

FROM node:26-bookworm-slim
# curl is for the health check, redis-cli for `docker exec` and `kubectl exec`.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends curl redis-tools \
  && rm -rf /var/lib/apt/lists/*
COPY --from=build /source/leto-cluster-*.tgz /tmp/
RUN npm install --global --ignore-scripts /tmp/leto-cluster-*.tgz \
  && rm /tmp/leto-cluster-*.tgz \
  && install --directory --owner=node --group=node --mode=700 /data
USER node
WORKDIR /data
VOLUME /data
EXPOSE 5379 15379 4001
ENTRYPOINT ["leto"]
CMD ["-h"]
