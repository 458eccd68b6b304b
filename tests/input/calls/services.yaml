---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger, namespace: harbour}
spec:
  selector:
    matchLabels: {app: ledger}
  template:
    metadata:
      labels: {app: ledger}
    spec:
      containers:
      - name: ledger
        image: registry.example.com/ledger:1
---
apiVersion: v1
kind: Service
metadata: {name: ledger, namespace: harbour}
spec:
  selector: {app: ledger}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tides, namespace: harbour}
spec:
  selector:
    matchLabels: {app: tides}
  template:
    metadata:
      labels: {app: tides}
    spec:
      containers:
      - name: tides
        image: registry.example.com/tides:1
---
apiVersion: v1
kind: Service
metadata: {name: tides, namespace: harbour}
spec:
  selector: {app: tides}
  ports: [{port: 8080}]
