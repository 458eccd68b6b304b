en:
  because: this node has the same fault
zh:
  because: 该节点有同样的故障
