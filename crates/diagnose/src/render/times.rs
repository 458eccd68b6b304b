//! Dates a finding: the rollout of its workload, its first and last message, and its failing requests.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_base::time::{Clock, Stamp};
use porthole_catalogue::probe::Probe;
use porthole_model::event::Event;
use porthole_model::identity::whole_of;
use porthole_model::quantity::milli;
use porthole_model::rollout::Rollout;

use crate::candidate::phase::of_message;
use crate::prelude::*;
use crate::read::standing::requests::outage_of;
use crate::read::{Message, Record};
use crate::views::moments::{KeyMoment, STILL_FAILING, Stage, When};

/// A finding can quote the same error from thousands of pods.
const MAX_MESSAGES: usize = 16;

pub(super) fn moments(input: &Input<'_>, candidate: &Candidate) -> Vec<KeyMoment> {
    let mut moments = Vec::new();
    if !candidate.is_alarm() {
        return moments;
    }
    if let Some(rollout) = input.rollouts.of(&whole_of(input, &candidate.subject)) {
        moments.push(KeyMoment::new(When::At(rollout.began), Stage::Change, change(rollout)));
    }
    if let Some(outage) = outage_of(&input.outages, &candidate.subject).filter(|_| candidate.has_tag(Tag::FailsRequests)) {
        moments.extend(outage.since().map(|time| KeyMoment::new(When::At(time), Stage::Effect, text!("Requests fail", "请求失败"))));
        if let Some(Clock::Exact(time)) = outage.last_failure.time {
            moments.push(KeyMoment::new(When::At(time), Stage::StillFailing, STILL_FAILING));
        }
    }
    let messages = || candidate.quotes(input).take(MAX_MESSAGES);
    moments.extend(messages().filter_map(|message| first_time(input, message)).min_by_key(|moment| moment.when.order()));
    let last = messages().filter_map(last_time).max_by_key(|when| when.order());
    moments.extend(last.map(|when| KeyMoment::new(when, Stage::StillFailing, STILL_FAILING)));
    moments
}

/// Names the changed field if it is the only one, and if this very revision has changed it.
fn change(rollout: &Rollout<'_>) -> Text {
    let revision = text!("New revision", "发布新版本");
    let ([difference], None) = (rollout.differences.as_slice(), rollout.earlier) else { return revision };
    let field = difference.field.as_str();
    match difference.values() {
        _ if difference.is_restart() => text!("Rollout restart", "滚动重启"),
        _ if field == "image" => text!("Image changed", "镜像变更"),
        _ if field.starts_with("env.") => text!("Variable changed", "环境变量变更"),
        _ if field.contains("Probe.") => text!("Probe changed", "探针变更"),
        Some([Some(before), Some(after)]) if field.starts_with("resources.limits.") && milli(after) < milli(before) => {
            text!("Limit lowered", "上限调低")
        }
        _ => revision,
    }
}

/// `None` if the text has only the last time of a message.
fn first_time(input: &Input<'_>, message: &Message<'_>) -> Option<KeyMoment> {
    let has_restarted = || message.statement.object.as_ref().and_then(|id| input.pods.get(id)).is_some_and(Pod::has_restarted);
    match message.record {
        Record::Event(event) if event.kind == "Warning" => {
            Some(KeyMoment::new(first_of_event(input, event)?, Stage::Failure, event_label(message, event)))
        }
        // The log of a restarted container has only its last run.
        Record::Log(fact) if !has_restarted() => {
            Some(KeyMoment::new(When::At(fact.first?), Stage::Logged, text!("Errors logged", "日志报错")))
        }
        Record::Event(_) | Record::Log(_) | Record::Other => None,
    }
}

fn first_of_event(input: &Input<'_>, event: &Event) -> Option<When> {
    match (event.last, event.first_age_secs) {
        (Some(_), Some(secs)) => Some(When::At(Stamp(input.now.as_ref()?.value.0 - secs))),
        (Some(last), None) => (event.count.unwrap_or(1) == 1).then_some(When::At(last)),
        (None, secs) => secs.map(When::SecondsAgo),
    }
}

fn last_time(message: &Message<'_>) -> Option<When> {
    match message.record {
        Record::Event(event) if event.kind == "Warning" => event.last.map(When::At).or(event.age_secs.map(When::SecondsAgo)),
        Record::Log(fact) => fact.last.map(When::At),
        Record::Event(_) | Record::Other => None,
    }
}

fn event_label(message: &Message<'_>, event: &Event) -> Text {
    match of_message(message) {
        _ if Probe::that_failed(&event.message).is_some() => text!("Probe fails", "探针失败"),
        _ if message.chain.as_ref().is_some_and(|chain| chain.cause().entry.pull_failure().is_some()) => {
            text!("Image pull fails", "镜像拉取失败")
        }
        Some([Phase::Create]) => text!("Pod creation fails", "Pod 创建失败"),
        Some([Phase::Schedule]) => text!("Scheduling fails", "调度失败"),
        Some([Phase::Mount]) => text!("Mount fails", "挂载失败"),
        Some([Phase::Sandbox]) => text!("Sandbox fails", "沙箱创建失败"),
        _ if event.reason == "Evicted" => text!("Pod evicted", "Pod 被驱逐"),
        _ if event.reason == "BackOff" => text!("Pod in back-off", "Pod 进入退避"),
        _ => text!("Warning event", "出现警告事件"),
    }
}
