brief:
  title: [Alert is firing, 告警已触发]
en:
  summary: A pasted alert is firing.
  title: Alert {alert} is firing
  title_object: Alert {alert} is firing for {object}
  why: The alert has no description.
  why_described: 'The alert reports: "{description}"'
  fix: Find the cause in the output of kubectl. An alert reports only a symptom.
  shows: its state and its recent events
zh:
  summary: 粘贴的告警正在触发。
  title: 告警 {alert} 正在触发
  title_object: '{object} 的告警 {alert} 正在触发'
  why: 该告警没有描述。
  why_described: 告警内容：“{description}”
  fix: 请从 kubectl 的输出中查找原因，告警只反映症状。
  shows: 它的状态和最近的事件
