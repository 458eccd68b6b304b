en:
  minutes: '{n} ‹minute|minutes›'
  hours: '{n} hours'
  days: '{n} days'
zh:
  minutes: '{n} 分钟'
  hours: '{n} 小时'
  days: '{n} 天'
