en:
  because: the suggested check on {node} revealed this fault
zh:
  because: 在 {node} 上执行建议的检查，发现了此故障
