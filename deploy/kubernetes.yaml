# Nodes in Kubernetes, which reach each other by name. docs/operating/deploy.md has the commands that
# create the cluster, and those to run first if it was deployed with the file of an earlier release.
#
# Nothing here changes during the life of a cluster, so the file can be applied again at any time. The number of
# replicas, the Secret `leto` and the ConfigMap `leto-cluster`, which names the cluster, are left out on purpose.

apiVersion: v1
kind: ConfigMap
metadata:
  name: leto
data:
  leto.conf: |
    raftdir /data
    listen 0.0.0.0:5379
    raftbind 0.0.0.0:15379
    http 0.0.0.0:4001
    password-file /etc/leto-secret/password
    secret-file /etc/leto-secret/secret
    # If the default user is off, name an ACL user, and add its password to the Secret. See docs/operating/security.md.
    # user member
    # user-password-file /etc/leto-secret/member-password
    join leto-client:5379
    follower proxy
    v
  # A pod runs only in the cluster that `leto-cluster` names, and never creates one.
  start.sh: |
    trap 'exit 0' TERM
    [ -s /etc/leto-cluster/id ] || echo "$POD_NAME waits for the ConfigMap leto-cluster; see docs/operating/deploy.md" >&2
    until [ -s /etc/leto-cluster/id ]; do sleep 1; done
    exec leto -config /etc/leto/leto.conf -id "$POD_NAME" -advertise "$POD_NAME.leto:15379" \
      -cluster-id "$(cat /etc/leto-cluster/id)"
  # Creates a cluster and prints the ConfigMap that names it. `kubectl create` accepts only the first.
  init.sh: |
    set -e
    [ ! -s /etc/leto-cluster/id ] || set -- "$@" -cluster-id "$(cat /etc/leto-cluster/id)"
    id=$(leto -config /etc/leto/leto.conf -id "$POD_NAME" -advertise "$POD_NAME.leto:15379" -init "$@")
    printf '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"leto-cluster"},"data":{"id":"%s"}}\n' "$id"
---
# DNS names for Prometheus and for the peers, which must find each other before they can become ready.
apiVersion: v1
kind: Service
metadata:
  name: leto
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: leto
  ports:
    - name: raft
      port: 15379
    - name: http
      port: 4001
---
# For clients. Any ready node answers, and forwards writes to the leader.
apiVersion: v1
kind: Service
metadata:
  name: leto-client
spec:
  selector:
    app: leto
  ports:
    - name: redis
      port: 5379
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: leto
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: leto
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: leto
spec:
  serviceName: leto
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: leto
  template:
    metadata:
      labels:
        app: leto
    spec:
      # Gives a leader time to hand over its leadership.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: leto
      containers:
        - name: leto
          # Give each build a new tag, because a machine keeps the image that it has.
          image: leto:0.8.0
          imagePullPolicy: IfNotPresent
          command: [sh, /etc/leto/start.sh]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # Node would give its heap only a part of the memory limit, and the heap must hold the node's budget.
            - name: NODE_OPTIONS
              value: --max-old-space-size=3072
          ports:
            - name: redis
              containerPort: 5379
            - name: raft
              containerPort: 15379
            - name: http
              containerPort: 4001
          # The first start waits for the other nodes.
          startupProbe:
            httpGet: &healthz
              path: /healthz
              port: http
            periodSeconds: 5
            failureThreshold: 360
          # A node without a leader is not broken, so wait long before restarting it.
          livenessProbe:
            httpGet: *healthz
            periodSeconds: 10
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            # Twice the node's budget of 2 GiB for keys, log and clients.
            limits:
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: settings
              mountPath: /etc/leto
            - name: secret
              mountPath: /etc/leto-secret
            - name: cluster
              mountPath: /etc/leto-cluster
      volumes:
        - name: tmp
          emptyDir: {}
        - name: settings
          configMap:
            name: leto
        - name: cluster
          configMap:
            name: leto-cluster
            optional: true
        - name: secret
          secret:
            secretName: leto
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
