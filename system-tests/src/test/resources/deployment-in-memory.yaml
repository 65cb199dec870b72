# Pods that keep their logs in memory, for DeploymentIT. They lose them when all stop.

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
    - name: http
      port: 8080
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
kind: Deployment
metadata:
  name: shop
  labels: { app: shop }
spec:
  replicas: 5
  # The log is in memory: a pod has it before another one stops.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      # A pod that stops hands its vote to another one first, and completes requests.
      terminationGracePeriodSeconds: 60
      # Prefers to spread the pods. Only if they run on three machines or more, each has one vote at most.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: shop }
      containers:
        - name: shop
          image: shop:1
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: OMNIPAXOS_CLUSTER_DISCOVERY
              value: "dns:shop-peers"
            - name: OMNIPAXOS_STORAGE_TYPE
              value: memory
            # As many as the replicas: then there is one cluster, even if all start at once.
            - name: OMNIPAXOS_CLUSTER_FOUNDERS
              value: "5"
            # The votes are spread over the machines.
            - name: OMNIPAXOS_CLUSTER_MACHINE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: OMNIPAXOS_TRANSPORT_SECRET
              valueFrom:
                secretKeyRef:
                  name: shop
                  key: secret
            # /livez and /readyz, at the port for clients.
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
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # Clients are sent elsewhere before the pod refuses them.
              sleep:
                seconds: 5
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 512Mi }
