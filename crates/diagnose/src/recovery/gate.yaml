en:
  other_place: Nothing shows that the newer output is from the same cluster. Add the command that made the change, or name the context in both outputs.
  other_test: 'The command or probe of {name} was changed, so Ready does not show that it works. Add a log that shows its work.'
  only_logging: 'Only the log level was changed, so the log of {name} may hide the error. Add the command that made the repair.'
  lacks_completed_run: 'A newer run of {name} has started, but has not completed yet.'
  relapse: '{name} has failed again after an earlier recovery. Check it {n} more ‹time|times›, a few minutes apart.'
  only_restarted: '{name} was only restarted, and the text does not show how long it ran before each crash. The cause may remain.'
  lacks_more_runs: The request has failed again after a success, so it fails intermittently. Repeat it {n} more ‹time|times›.
zh:
  other_place: 看不出新的输出是否来自同一集群。请添加执行变更的命令，或在两次输出中都指明上下文。
  other_test: '{name} 的命令或探针已被修改，因此就绪并不能说明它工作正常。请添加能显示其正常工作的日志。'
  only_logging: '只修改了日志级别，因此 {name} 的日志可能隐藏了该错误。请添加执行修复的命令。'
  lacks_completed_run: '{name} 的新一次运行已经开始，但尚未完成。'
  relapse: '{name} 曾在恢复后再次出现故障。请每隔几分钟检查一次，还需 {n} 次。'
  only_restarted: '{name} 只是被重启了，而文本没有显示它每次崩溃前运行了多久。原因可能仍然存在。'
  lacks_more_runs: 该请求成功后又再次失败，属于间歇性故障。请再重复 {n} 次。
