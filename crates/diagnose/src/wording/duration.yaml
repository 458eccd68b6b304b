en:
  under_a_minute: less than a minute
  minutes: '{n} ‹minute|minutes›'
  hours: '{n} hours'
  days: '{n} days'
zh:
  under_a_minute: 不到 1 分钟
  minutes: '{n} 分钟'
  hours: '{n} 小时'
  days: '{n} 天'
