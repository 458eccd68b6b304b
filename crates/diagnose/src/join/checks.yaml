en:
  because: 'this check runs into the same fault'
zh:
  because: '这项检查遇到的是同一个故障'
