# A photo service: edge (nginx) -> web (Django, gunicorn) -> pricing (gRPC); edge -> search (FastAPI); worker (Celery). data.yaml has the stores.
apiVersion: v1
kind: ConfigMap
metadata: {name: edge}
data:
  nginx.conf: |
    pid /tmp/nginx.pid;
    error_log stderr notice;
    events {}
    http {
      log_format timed '$remote_addr - - [$time_local] "$request" $status $body_bytes_sent "$http_user_agent" $request_time [$upstream_addr]';
      access_log /dev/stdout timed;
      proxy_set_header Host $host;
      client_body_buffer_size 128k;
      server {
        listen 8080;
        location = /ready { access_log off; return 200; }
        location /search { proxy_pass http://search:8000; proxy_read_timeout 15s; }
        location / { proxy_pass http://web:8000; proxy_read_timeout 10s; }
      }
    }
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prices}
data:
  prices.json: |
    {
      "a5": 190,
      "a4": 390
    }
---
apiVersion: v1
kind: ConfigMap
metadata: {name: gallery}
data:
  DJANGO_SETTINGS_MODULE: gallery.settings
  PYTHONPATH: /app
  PYTHONUNBUFFERED: "1"
  ALLOWED_HOSTS: "*"
  DB_HOST: pgbouncer.NAMESPACE-data
  DB_PORT: "6432"
  BROKER_HOST: rabbitmq.NAMESPACE-data
  S3_ENDPOINT: minio.NAMESPACE-data:9000
  S3_BUCKET: originals
  PRICING_ADDR: pricing:50051
---
apiVersion: v1
kind: Secret
metadata: {name: gallery}
stringData: {DB_PASSWORD: made-for-the-lab, BROKER_PASSWORD: made-for-the-lab, S3_ACCESS_KEY: gallery, S3_SECRET_KEY: made-for-the-lab}
---
apiVersion: v1
kind: Service
metadata: {name: edge}
spec: {type: NodePort, selector: {app: edge}, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 8000}]}
---
apiVersion: v1
kind: Service
metadata: {name: search}
spec: {selector: {app: search}, ports: [{port: 8000}]}
---
apiVersion: v1
kind: Service
metadata: {name: pricing}
spec: {selector: {app: pricing}, ports: [{port: 50051}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: edge}
spec:
  replicas: 1
  selector: {matchLabels: {app: edge}}
  template:
    metadata: {labels: {app: edge}}
    spec:
      imagePullSecrets: [{name: registry}]
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      volumes: [{name: config, configMap: {name: edge}}]
      containers:
        - name: edge
          image: registry.test/edge:1.22
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 384Mi}}
          args: [-c, /etc/edge/nginx.conf]
          volumeMounts: [{name: config, mountPath: /etc/edge}]
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /ready, port: 8080}, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      imagePullSecrets: [{name: registry}]
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      containers:
        - name: web
          image: registry.test/gallery:4.1.0
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 384Mi}}
          command: [gunicorn, gallery.wsgi, "--bind=0.0.0.0:8000", --threads=24, --keep-alive=0, --timeout=90, --access-logfile=-]
          workingDir: /app
          envFrom: [{configMapRef: {name: gallery}}, {secretRef: {name: gallery}}]
          lifecycle: {preStop: {sleep: {seconds: 4}}}
          livenessProbe: {httpGet: {path: /healthz, port: 8000}, initialDelaySeconds: 60, timeoutSeconds: 5}
          ports: [{containerPort: 8000}]
          readinessProbe: {httpGet: {path: /healthz, port: 8000}, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 1
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      imagePullSecrets: [{name: registry}]
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      containers:
        - name: worker
          image: registry.test/gallery:4.1.0
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 384Mi}}
          command: [celery, -A, photos.tasks, worker, --loglevel=INFO, --concurrency=2, --queues=celery]
          workingDir: /app
          envFrom: [{configMapRef: {name: gallery}}, {secretRef: {name: gallery}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: search}
spec:
  replicas: 1
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec:
      imagePullSecrets: [{name: registry}]
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      containers:
        - name: search
          image: registry.test/search:1.8.0
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 200Mi}}
          command: [uvicorn, "search:app", --host=0.0.0.0]
          workingDir: /app
          env: [{name: MONGO_URL, value: "mongodb://mongo.NAMESPACE-data:27017"}]
          lifecycle: {preStop: {sleep: {seconds: 4}}}
          ports: [{containerPort: 8000}]
          readinessProbe: {httpGet: {path: /ready, port: 8000}, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pricing}
spec:
  replicas: 1
  selector: {matchLabels: {app: pricing}}
  template:
    metadata: {labels: {app: pricing}}
    spec:
      imagePullSecrets: [{name: registry}]
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      volumes: [{name: prices, configMap: {name: prices}}]
      containers:
        - name: pricing
          image: registry.test/pricing:0.6.0
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 384Mi}}
          command: [python3, /app/pricing.py]
          env: [{name: MARGIN, value: "1.2"}]
          volumeMounts: [{name: prices, mountPath: /etc/pricing}]
          ports: [{containerPort: 50051}]
          readinessProbe: {tcpSocket: {port: 50051}, timeoutSeconds: 5}
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      imagePullSecrets: [{name: registry}]
      containers:
        - name: setup
          image: registry.test/gallery:4.1.0
          command: [django-admin, migrate, --skip-checks]
          envFrom: [{configMapRef: {name: gallery}}, {secretRef: {name: gallery}}]
