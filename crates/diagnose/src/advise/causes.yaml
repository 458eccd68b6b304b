en:
  sentence: '{clause}.'
  fix_if: If {cause}, {fix}.
  why_shown: The input suggests that {cause}.
  shows_whether: whether {cause}
  to_check: To check, run `{command}`.
zh:
  sentence: '{clause}。'
  fix_if: '如果{cause}，请{fix}。'
  why_shown: 从输入来看，{cause}。
  shows_whether: 是否属于这种情况：{cause}
  to_check: 执行 `{command}` 来确认。
