brief:
  reports: [Reports an error, 报告了错误]
en:
  reports: the error is “{words}”
zh:
  reports: 报错：“{words}”
