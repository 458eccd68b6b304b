apiVersion: v1
kind: Pod
metadata:
  labels:
    app: crane
    name: crane
  name: crane-7c5d8b6f94-m4t9w
  namespace: quay
  resourceVersion: "48211"
spec:
  containers:
  - env:
    - name: DB_PASSWORD
      value: Zq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mKZq7xT2mK
    image: registry.example.org/quay/crane:1.9.0
    name: crane
    resources:
      limits:
        memory: 96Mi
  nodeName: worker-3
status:
  conditions:
  - status: "False"
    type: Ready
  containerStatuses:
  - containerID: containerd://8be04c1d77a25f3e8be04c1d77a25f3e8be04c1d77a25f3e8be04c1d77a25f3e
    image: registry.example.org/quay/crane:1.9.0
    imageID: registry.example.org/quay/crane@sha256:8be04c1d77a25f3e8be04c1d77a25f3e8be04c1d77a25f3e8be04c1d77a25f3e
    lastState:
      terminated:
        exitCode: 137
        reason: OOMKilled
    name: crane
    ready: false
    restartCount: 9
    state:
      waiting:
        message: back-off 2m40s restarting failed container=crane pod=crane-7c5d8b6f94-m4t9w_quay(0f3b6a52-91c4-4d7e-b820-6a1e5d3c9f47)
        reason: CrashLoopBackOff
  phase: Running
