# A ticket office: buyer -> gateway (Node.js) -> booking (Java) -> store (PostgreSQL on a volume) and pricing (Node.js) -> the API server.
apiVersion: v1
kind: Secret
metadata: {name: store}
stringData: {password: made-for-the-lab}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prices}
data: {standard: "25"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: pricing}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: read-prices}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: read-prices}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: read-prices}
subjects: [{kind: ServiceAccount, name: pricing, namespace: NAMESPACE}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: kubernetes.io/no-provisioner
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: NAMESPACE}
spec:
  storageClassName: local
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: NAMESPACE, name: store}
  local: {path: /var/volumes/NAMESPACE}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: store}
spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: gateway}
spec: {selector: {app: gateway}, ports: [{port: 80, targetPort: 3000}]}
---
apiVersion: v1
kind: Service
metadata: {name: booking}
spec: {selector: {app: booking}, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: pricing}
spec: {selector: {app: pricing}, ports: [{port: 4000}]}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: store}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      terminationGracePeriodSeconds: 3
      volumes: [{name: data, persistentVolumeClaim: {claimName: store}}]
      containers:
        - name: store
          image: images.test/postgres:15
          ports: [{containerPort: 5432}]
          env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: store, key: password}}}]
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 256Mi}}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pricing}
spec:
  selector: {matchLabels: {app: pricing}}
  template:
    metadata: {labels: {app: pricing}}
    spec:
      serviceAccountName: pricing
      containers:
        - name: pricing
          image: images.test/tickets-node:2.1
          args: [/app/pricing.mjs]
          ports: [{containerPort: 4000}]
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 4000}, periodSeconds: 5, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: booking}
spec:
  progressDeadlineSeconds: 120
  selector: {matchLabels: {app: booking}}
  template:
    metadata: {labels: {app: booking}}
    spec:
      containers:
        - name: booking
          image: images.test/tickets-booking:2.1
          ports: [{containerPort: 8080}]
          env:
            - {name: JDBC_URL, value: "jdbc:postgresql://store:5432/postgres"}
            - {name: PRICING_URL, value: "http://pricing:4000"}
            - {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: store, key: password}}}
          resources: {requests: {cpu: 10m, memory: 96Mi}, limits: {memory: 256Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gateway}
spec:
  selector: {matchLabels: {app: gateway}}
  template:
    metadata: {labels: {app: gateway}}
    spec:
      containers:
        - name: gateway
          image: images.test/tickets-node:2.1
          args: [/app/gateway.mjs]
          ports: [{containerPort: 3000}]
          env: [{name: BOOKING_URL, value: "http://booking:8080"}]
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 3000}, periodSeconds: 5, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: buyer}
spec:
  selector: {matchLabels: {app: buyer}}
  template:
    metadata: {labels: {app: buyer}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: buyer
          image: images.test/busybox:1.35
          command: [sh, -c, "while sleep 10; do timeout 8 wget -q -O /dev/null http://gateway/book && echo ok; done"]
          resources: {requests: {cpu: 10m, memory: 4Mi}, limits: {memory: 16Mi}}
