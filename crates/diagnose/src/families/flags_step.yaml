en:
  shows: the full command line and flags
zh:
  shows: 完整的命令及其所有参数
