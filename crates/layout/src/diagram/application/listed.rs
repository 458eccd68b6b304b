//! The pods of the drawn workload, if a table is all that the text has about them.

use std::cmp::Reverse;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::time::age;
use porthole_explain::words::ago;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_status;

use crate::diagram::application::panel::Panel;
use crate::diagram::application::subject::Subject;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::words;
use crate::health::{Readiness, pod_health};
use crate::scene::{Health, Setting, Symbol};

const MAX_PODS: usize = 12;

/// A line for each pod, the least healthy first. `None` for a single pod, whose card has its [`times`].
pub(super) fn panel(subject: &Subject<'_>) -> Option<Panel> {
    subject.pod.as_ref().filter(|pod| pod.containers.is_empty() && pod.printed_age_secs().is_some())?;
    let report = subject.report;
    let all = subject.item.card.objects.iter().filter_map(|id| report.cluster.pods.get(id));
    let mut pods: Vec<&Pod> = all.filter(|pod| !report.has_finished(pod)).collect();
    if pods.len() < 2 {
        return None;
    }
    let count = Readiness::of(report, pods.iter().copied());
    pods.order_by_key(|pod| Reverse(pod_health(report, pod)));
    let mut settings = Vec::new();
    for pod in pods.into_iter().take(MAX_PODS) {
        let line = Setting::worded(Phrase::untranslated(&pod.id.name), state(pod));
        settings.push(line.failing_if(pod_health(report, pod) >= Health::Look));
    }
    let title = phrase!("Pods: {ready} of {all} ready", "Pod：{ready}/{all} 就绪", ready = count.ready, all = count.all);
    Some(Panel { settings, ..Panel::new(ObjectCard::new(subject.part("pods"), words(title), Symbol::Group)) })
}

/// `Running · not ready · 3 restarts · age 5m · on worker-1`
fn state(pod: &Pod) -> Phrase {
    let status = pod_status(pod);
    let mut facts = Vec::new();
    if status == "Running" && pod.is_ready() == Some(false) {
        facts.push(phrase!("not ready", "未就绪"));
    }
    if let Some(restarts) = pod.restarts.as_ref().filter(|restarts| restarts.value.count > 0) {
        facts.push(phrase!("{n} ‹restart|restarts›", "重启 {n} 次", n = restarts.value.count));
    }
    facts.extend(pod.printed_age_secs().map(|secs| phrase!("age {age}", "已存在 {age}", age = age(secs))));
    facts.extend(pod.node_name().map(|node| phrase!("on {node}", "位于 {node}", node = node)));
    let mut line = Phrase::untranslated(status);
    for fact in facts {
        line = phrase!("{line} · {fact}", "{line} · {fact}", line = line, fact = fact);
    }
    line
}

/// What AGE and RESTARTS say about a pod whose containers are unknown.
pub(super) fn times(pod: &Pod) -> Vec<Setting> {
    let created = pod.printed_age_secs().map(|secs| Setting::worded(phrase!("Created", "创建"), ago(secs)));
    let restarted = pod.restarts.as_ref().and_then(|restarts| restarts.value.last_ago_secs);
    created.into_iter().chain(restarted.map(|secs| Setting::worded(phrase!("Last restart", "最近一次重启"), ago(secs)))).collect()
}
