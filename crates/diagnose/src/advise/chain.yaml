en:
  shows_dependency: whether this dependency is ready, and if not, why
  shows_owner: what the owner reports in its status
zh:
  shows_dependency: 这项依赖是否就绪，以及未就绪的原因
  shows_owner: 属主在状态中报告了什么
