apiVersion: v1
kind: Namespace
metadata:
  name: tools
  labels:
    team: ops
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
        tier: front
    spec:
      containers:
      - name: web
        image: registry.example.com/web:1.0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: batch
  namespace: shop
spec:
  selector:
    matchLabels:
      app: batch
  template:
    metadata:
      labels:
        app: batch
    spec:
      containers:
      - name: batch
        image: registry.example.com/batch:1.0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  namespace: shop
spec:
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
    spec:
      containers:
      - name: api
        image: registry.example.com/api:1.0
        ports:
        - name: http
          containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: api
  namespace: shop
spec:
  selector:
    app: api
  ports:
  - port: 80
    targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dns-cache
  namespace: shop
spec:
  selector:
    matchLabels:
      app: dns-cache
  template:
    metadata:
      labels:
        app: dns-cache
    spec:
      containers:
      - name: dns-cache
        image: registry.example.com/dns-cache:1.0
        ports:
        - containerPort: 5300
          protocol: UDP
        - containerPort: 9153
---
apiVersion: v1
kind: Service
metadata:
  name: dns-cache
  namespace: shop
spec:
  selector:
    app: dns-cache
  ports:
  - name: dns
    port: 5300
    protocol: UDP
  - name: metrics
    port: 9153
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: tools
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: registry.example.com/web:1.0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: probe
  namespace: tools
spec:
  selector:
    matchLabels:
      app: probe
  template:
    metadata:
      labels:
        app: probe
    spec:
      containers:
      - name: probe
        image: registry.example.com/probe:1.0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: guest
  namespace: lab
spec:
  selector:
    matchLabels:
      app: guest
  template:
    metadata:
      labels:
        app: guest
    spec:
      containers:
      - name: guest
        image: registry.example.com/guest:1.0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: agent
  namespace: shop
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      containers:
      - name: agent
        image: registry.example.com/agent:1.0
---
apiVersion: v1
kind: Pod
metadata:
  name: near
  namespace: shop
  labels:
    app: near
spec:
  containers:
  - name: near
    image: registry.example.com/shell:1.0
status:
  phase: Running
  podIP: 10.1.0.7
---
apiVersion: v1
kind: Pod
metadata:
  name: far
  namespace: shop
  labels:
    app: far
spec:
  containers:
  - name: far
    image: registry.example.com/shell:1.0
status:
  phase: Running
  podIP: 10.1.9.7
