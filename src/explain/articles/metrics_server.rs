//! Article: metrics-server.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "metrics-server",
    name: text!("metrics-server", "metrics-server"),
    picture: text!("Like a speedometer: current readings, no history.", "仪表盘：只看当前，不留历史。"),
    // Source: kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline, kubernetes-sigs/metrics-server README.md.
    what: text!(
        "metrics-server collects current CPU and memory usage from every kubelet for `kubectl top` and for autoscaling. It keeps no \
         history, so it does not replace a monitoring system.",
        "它从每个 kubelet 收集当前的 CPU 和内存用量，供 `kubectl top` 以及按 CPU、内存的自动扩缩使用。它不是监控系统，不保存历史数据。"
    ),
    check: text!("`kubectl top nodes` returns metrics.", "`kubectl top nodes` 有返回即可。"),
    without: text!(
        "`kubectl top` fails and autoscalers show `<unknown>`. Running workloads are not affected.",
        "`kubectl top` 会报错，HPA 的指标显示 `<unknown>`；运行中的工作负载不受影响。"
    ),
};
