# Three nodes on one machine, one container each. See docs/operating/deploy.md.
# Nodes reach each other by name, so their addresses may change. Before the first start, create the secrets:
#   umask 077; openssl rand -base64 32 > password; openssl rand -base64 32 > secret
#   sudo chown 1000 password secret

name: leto

x-node: &node
  # leto1 builds the image for all three. An image of this name in a registry is somebody else's.
  image: leto
  pull_policy: never
  restart: unless-stopped
  # Gives a leader time to hand over its leadership.
  stop_grace_period: 30s
  # Process 1 of a container cannot kill itself, which `leto` must do to exit while its disk hangs.
  init: true
  configs: [leto.conf]
  secrets: [password, secret]
  healthcheck:
    test: [CMD, curl, --fail, --silent, http://localhost:4001/readyz]
    interval: 5s

services:
  leto1:
    <<: *node
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    command: [-config, /leto.conf, -node, id1]
    ports: ['127.0.0.1:5379:5379']
    volumes: ['data1:/data']
  leto2:
    <<: *node
    command: [-config, /leto.conf, -node, id2]
    ports: ['127.0.0.1:6379:5379']
    volumes: ['data2:/data']
  leto3:
    <<: *node
    command: [-config, /leto.conf, -node, id3]
    ports: ['127.0.0.1:7379:5379']
    volumes: ['data3:/data']

configs:
  leto.conf:
    content: |
      cluster id1,leto1:15379;id2,leto2:15379;id3,leto3:15379
      raftdir /data
      listen 0.0.0.0:5379
      raftbind 0.0.0.0:15379
      http 0.0.0.0:4001
      password-file /run/secrets/password
      secret-file /run/secrets/secret
      # If the default user is off, name an ACL user, and add its password to `secrets`. See docs/operating/security.md.
      # user member
      # user-password-file /run/secrets/member-password
      follower proxy
      v

secrets:
  password:
    file: password
  secret:
    file: secret

volumes:
  data1:
  data2:
  data3:
