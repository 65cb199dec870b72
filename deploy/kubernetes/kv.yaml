# The key-value store of the sample on three pods, for Kubernetes 1.30 or later. The first time:
#   kubectl create secret generic kv --from-literal=secret="$(openssl rand -base64 32)"
#   kubectl apply -f deploy/kubernetes/kv.yaml

# Gives each pod a name, kv-1.kv and so on, by which the nodes find each other.
apiVersion: v1
kind: Service
metadata:
  name: kv
  labels: { app: kv }
spec:
  clusterIP: None
  # A node is ready only when it has found the others.
  publishNotReadyAddresses: true
  selector: { app: kv }
  ports:
    - name: peers
      port: 7000
      # Keeps the proxy of a mesh such as Istio out of the peer streams.
      appProtocol: tcp
---
# Where clients go: to the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: kv-clients
  labels: { app: kv }
spec:
  selector: { app: kv }
  ports:
    - name: http
      port: 80
      targetPort: http
---
# Work on the machines stops one node at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kv
  labels: { app: kv }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: kv }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kv
  labels: { app: kv }
spec:
  serviceName: kv
  replicas: 3
  # There is no pid 0.
  ordinals:
    start: 1
  # No node is ready before a majority runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: kv }
  template:
    metadata:
      labels: { app: kv }
    spec:
      # A node that stops hands over first, and lets requests end.
      terminationGracePeriodSeconds: 60
      # These settings and those of each container pass the Pod Security level "restricted".
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
        runAsUser: 10001
        fsGroup: 10001
      # One machine that fails takes one node with it.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: kv }
      containers:
        - name: kv
          image: kv:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          ports:
            - name: http
              containerPort: 8080
            - name: peers
              containerPort: 7000
          env:
            # The pod kv-1 is node 1.
            - name: OMNIPAXOS_SERVER_PID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # What the cluster begins with; it stays as it is when nodes come and go.
            - name: OMNIPAXOS_CLUSTER_NODES
              value: "1,2,3"
            # A pod that was added by scaling becomes a member automatically.
            - name: OMNIPAXOS_CLUSTER_JOIN
              value: "true"
            - name: OMNIPAXOS_PEERADDRESS
              value: "http://kv-{pid}.kv:7000"
            # Restarts a pod whose storage has failed, as on a disk that was full.
            - name: OMNIPAXOS_SHUTDOWN_EXITONFAILURE
              value: "true"
            # Keeps peers apart from clients.
            - name: OMNIPAXOS_TRANSPORT_PORT
              value: "7000"
            - name: OMNIPAXOS_TRANSPORT_SECRET
              valueFrom:
                secretKeyRef:
                  name: kv
                  key: secret
            - name: SERVER_ADDRESS
              value: "0.0.0.0"
            - name: SERVER_PORT
              value: "8080"
            - name: SPRING_DATASOURCE_URL
              value: "jdbc:h2:file:/data/kv;DB_CLOSE_ON_EXIT=FALSE"
            # What the sample lets this machine do, clients must not. Operators reach it from within the pod, by
            # kubectl port-forward pod/kv-1 8081
            # Prometheus needs 0.0.0.0 here: then set MANAGEMENT_ENDPOINT_OMNIPAXOS_ACCESS to read-only.
            - name: MANAGEMENT_SERVER_ADDRESS
              value: "127.0.0.1"
            - name: MANAGEMENT_SERVER_PORT
              value: "8081"
            - name: OMNIPAXOS_CONSOLE_SHOWENTRIES
              value: "false"
            - name: MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED
              value: "true"
            # /livez and /readyz, at the port of the clients.
            - name: MANAGEMENT_ENDPOINT_HEALTH_PROBES_ADDADDITIONALPATHS
              value: "true"
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE
              value: "readinessState,omniPaxos"
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 150
          # Knows nothing of the cluster, as a restart helps no node that misses its peers.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A rolling update waits for each node before it continues with the next.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # Clients are sent elsewhere before the node refuses them.
              sleep:
                seconds: 5
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 512Mi }
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
