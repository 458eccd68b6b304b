en:
  init_container_waiting: its init container is waiting for {service}, which these pods serve
zh:
  init_container_waiting: 它的 Init 容器在等待 {service}，而这些正是 {service} 的 Pod
