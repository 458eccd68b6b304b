//! Article: `CronJob`.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "cron-job",
    name: text!("CronJob", "CronJob"),
    picture: text!("Runs a Job on a schedule.", "按时间表运行 Job。"),
    // Source: kubernetes.io/docs/concepts/workloads/controllers/cron-jobs.
    what: text!(
        "A CronJob creates Jobs on a schedule: `0 3 * * *` means daily at 03:00. Unless `timeZone` is set, the schedule uses the \
         controller manager's time zone, often UTC.",
        "它按时间表创建 Job：`0 3 * * *` 表示每天 3:00。没有设置 `timeZone` 时，以控制器管理器的时区为准，往往是 UTC。"
    ),
    check: text!(
        "In `kubectl get cronjobs -A`, SUSPEND is `False` and LAST SCHEDULE matches the schedule. Also check that its Jobs succeeded.",
        "`kubectl get cronjobs -A` 中，SUSPEND 为 `False`，LAST SCHEDULE 与时间表相符。还要看它创建的 Job：启动了不等于成功了。"
    ),
    without: text!(
        "Missed runs are easy to overlook: backups can be missing for weeks before anyone notices.",
        "错过的执行很容易被忽略：备份可能已经缺了几个星期，到要用时才发现。"
    ),
};
