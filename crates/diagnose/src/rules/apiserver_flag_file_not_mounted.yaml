short_why:
  why: [2]
brief:
  title: [File not found in container, 容器中找不到文件]
en:
  summary: The API server exits because a file referenced by a flag is missing.
  title: '{who}: {file} does not exist in the container'
  why: The API server exits because it cannot read {file}, which one of its flags references. The container sees only the paths mounted in its manifest, so the file can exist on the node and still be missing inside.
  fix: Add a hostPath volume and a volumeMount for {folder} to the manifest and put the file on every control-plane node, or remove the flag.
  shows: whether the file exists on the node and its directory is mounted
zh:
  summary: API Server 因参数所指的文件不存在而退出。
  title: '{who}：容器内没有 {file}'
  why: 有参数指向 {file}，API Server 读不到它就会退出。容器只能看到清单中挂载的内容，所以文件可能在节点上，却不在容器内。
  fix: 在清单中为 {folder} 添加 hostPath 卷和 volumeMount，并在每个控制平面节点上放好文件；或去掉该参数。
  shows: 文件在节点上吗？所在目录挂载了吗？
