# Your application on three pods with a disk each, for Kubernetes 1.30 or later. The first time:
#   kubectl create secret generic shop --from-literal=secret="$(openssl rand -base64 32)"
#   kubectl apply -f deploy/kubernetes/statefulset.yaml

# Has the addresses of all pods, by which they find each other.
apiVersion: v1
kind: Service
metadata:
  name: shop-peers
  labels: { app: shop }
spec:
  clusterIP: None
  # A pod is ready only when it has found the others.
  publishNotReadyAddresses: true
  selector: { app: shop }
  ports:
    - name: peers
      port: 8080
      # A mesh such as Istio routes HTTP by host names, but the pods call each other's addresses.
      appProtocol: tcp
---
# For clients: the pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: shop
  labels: { app: shop }
spec:
  selector: { app: shop }
  ports:
    - name: http
      port: 80
      targetPort: http
---
# Work on the machines stops one pod at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
  labels: { app: shop }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: shop }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
  labels: { app: shop }
spec:
  serviceName: shop-peers
  replicas: 3
  # No pod is ready before a majority runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
      annotations:
        # Istio's sidecar would end after five seconds, before a vote is handed over.
        proxy.istio.io/config: "terminationDrainDuration: 30s"
    spec:
      # A pod that stops hands its vote over if another one can take it, and completes requests.
      terminationGracePeriodSeconds: 60
      # These settings and those of each container pass the Pod Security level "restricted".
      securityContext:
        # If your image has no numeric USER, add "runAsUser: 10001".
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
        # Lets the user of the image write to the disk.
        fsGroup: 10001
      # Prefers a machine for each pod. If two voters share one, writes pause while that machine is down.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: shop }
      containers:
        - name: shop
          image: shop:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          ports:
            - name: http
              containerPort: 8080
          env:
            # This halves the processor time of commands in a new pod, but slows code that computes much: see
            # docs/deploy/faster-start.md.
            # - name: JAVA_TOOL_OPTIONS
            #   value: "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m"
            - name: OMNIPAXOS_CLUSTER_DISCOVERY
              value: "dns:shop-peers"
            # As many as the replicas: then empty disks never found a second cluster.
            - name: OMNIPAXOS_CLUSTER_FOUNDERS
              value: "3"
            # The votes are spread over the machines.
            - name: OMNIPAXOS_CLUSTER_MACHINE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: OMNIPAXOS_STORAGE_TYPE
              value: "file"
            - name: OMNIPAXOS_STORAGE_FILE_PATH
              value: "/data/omnipaxos"
            # Restarts a pod whose storage has failed, as on a disk that was full.
            - name: OMNIPAXOS_SHUTDOWN_EXITONFAILURE
              value: "true"
            - name: OMNIPAXOS_TRANSPORT_SECRET
              valueFrom:
                secretKeyRef:
                  name: shop
                  key: secret
            # /livez and /readyz, at the port for clients. They need spring-boot-starter-actuator. With Spring Security,
            # permit both paths, or the pods restart without end: see docs/deploy/kubernetes.md.
            - name: MANAGEMENT_ENDPOINT_HEALTH_PROBES_ADDADDITIONALPATHS
              value: "true"
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE
              value: "readinessState,omniPaxos"
          # The first pods wait for each other.
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A rolling update waits for each pod before it continues with the next.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # Clients are sent elsewhere before the pod refuses them.
              sleep:
                seconds: 5
          # An image of spring-boot:build-image needs about 600Mi besides its heap, and does not start with less.
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 1Gi }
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
