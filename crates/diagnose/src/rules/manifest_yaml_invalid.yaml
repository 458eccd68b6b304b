brief:
  title: [Invalid YAML, YAML 无效]
en:
  summary: A manifest is not valid YAML.
  title: 'Invalid YAML: {reason}'
  why: kubectl cannot parse this document, so it is not applied.
  fix: 'Correct the quoted line and check the file again: only the first syntax error in each document is shown. If your file differs from this text, paste it again with its indentation intact.'
zh:
  summary: 清单不是合法的 YAML。
  title: YAML 不合法：{reason}
  why: kubectl 无法解析这个文档，因此不会应用它。
  fix: 修正引用的这一行，然后重新检查文件：每个文档只显示第一个语法错误。如果你的文件与这段文本不同，请保留缩进重新粘贴。
