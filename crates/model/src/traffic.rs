//! The requests in the log of a container: the last ones of each route, and of each backend as a whole.

use std::collections::{BTreeMap, VecDeque};

use porthole_base::span::Span;
use porthole_base::strings::hash_of;
use porthole_base::time::Clock;
use porthole_read::parse::log::access::Request;

use crate::object_ref::ObjectRef;

/// These limits keep memory from growing with the log. The oldest requests, and the flows that were idle for longest, are dropped.
const MAX_REQUESTS: usize = 100;
const MAX_FLOWS: usize = 400;
/// This many requests make a trend.
pub const TREND: usize = 5;
/// This many successes end an outage in which every request failed.
pub const MIN_SUCCESSES: usize = 3;
/// A failure outweighs this many successes, so a steady few percent of errors never add up.
const FAILURE_WEIGHT: usize = 9;
const MIN_OUTAGE_WEIGHT: usize = 40;
/// Users notice a request that takes this long. A route has become slow if it used to be this many times quicker.
const SLOW_MILLIS: u32 = 1_000;
const SLOWDOWN: u32 = 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Traffic {
    pub pod: ObjectRef,
    pub first_line: Span,
    pub total: usize,
    pub(crate) server_errors: usize,
    /// The failed requests at its end, whatever their routes.
    pub failed_run: usize,
    pub last: Option<Answered>,
    pub flows: BTreeMap<(u64, u64), Flow>,
}

/// The requests to one route of a backend, or to all its routes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flow {
    /// Empty for the lines that name none.
    pub backend: String,
    /// The last address to which the proxy has passed a request for that backend. Empty if it has logged none.
    pub(crate) upstream: String,
    pub route: Option<String>,
    /// The hash of the method of its route.
    pub method: u64,
    /// The oldest first.
    pub requests: VecDeque<Answered>,
    /// Counts over the whole log: all requests, the slow ones, and the slow ones at its end.
    pub total: usize,
    slow: usize,
    successes: usize,
    slow_run: usize,
    last_success: Option<(Span, Option<u32>)>,
    /// The requests at its end that no pod has answered, and the successes since the last such run, with the number of the first.
    unanswered_run: usize,
    revival: Option<(usize, usize)>,
    /// The last run of quick successes.
    pub quick: Vec<Answered>,
}

/// One request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Answered {
    pub status: u16,
    /// Its place among the requests of its log.
    pub number: usize,
    /// The hash of the client's address.
    pub client: u64,
    pub(crate) millis: Option<u32>,
    pub time: Option<Clock>,
    pub line: Span,
    /// The number of the line that announced it, if that is another.
    pub announced: Option<u32>,
    /// The same two lines of an earlier such request that succeeded.
    pub earlier_success: Option<(Span, Option<u32>)>,
}

impl Answered {
    pub const fn has_failed(&self) -> bool {
        self.status >= 400
    }

    /// With 499, the client only stopped waiting.
    pub const fn is_client_error(&self) -> bool {
        matches!(self.status, 400..499)
    }

    /// An upgraded connection is meant to last.
    pub fn is_slow(&self) -> bool {
        self.millis >= Some(SLOW_MILLIS) && self.status != 101
    }
}

impl Traffic {
    pub(crate) const fn new(pod: ObjectRef, first_line: Span) -> Self {
        Self { pod, first_line, total: 0, server_errors: 0, failed_run: 0, last: None, flows: BTreeMap::new() }
    }

    pub(crate) fn push(&mut self, request: Request<'_>, time: Option<Clock>, line: Span) {
        let Request { status, millis, announced, .. } = request;
        let route = request.route();
        let [client, backend] = [request.client, request.backend].map(|name| hash_of([name].into_iter()));
        let key = hash_of([request.method, &route].into_iter());
        let answered = Answered { status, number: self.total, client, millis, time, line, announced, earlier_success: None };
        self.total += 1;
        self.server_errors += usize::from(status >= 500);
        self.failed_run = if answered.has_failed() { self.failed_run + 1 } else { 0 };
        let follows_success = self.last.replace(answered).is_some_and(|previous| !previous.has_failed());
        // Scanners look for hidden files, and the client of a stream always ends it by leaving.
        if answered.is_client_error() || status >= 500 && route.contains("/.") || status == 499 && follows_success {
            // Scanners request `/` from every host, and one item that is not found says nothing about its route.
            let is_expected = route.len() <= 1 || status == 404 && (route.contains('*') || request.path.contains('?'));
            // It counts only on a route that has worked. A proxy that has lost the route names no backend.
            let mut flows = self.flows.range_mut((key, 0)..=(key, u64::MAX)).map(|(_, flow)| flow);
            let served = flows.find(|flow| flow.last_success.is_some() && (request.backend.is_empty() || flow.backend == request.backend));
            if let Some(flow) = served.filter(|_| !is_expected) {
                flow.push(answered);
            }
            return;
        }
        self.make_room();
        for (key, route) in [(key, Some(route)), (0, None)] {
            let flow = self.flows.entry((key, backend)).or_insert_with(|| Flow {
                backend: request.backend.to_owned(),
                route,
                method: hash_of([request.method].into_iter()),
                ..Flow::default()
            });
            if !request.upstream.is_empty() && !request.backend.is_empty() {
                request.upstream.clone_into(&mut flow.upstream);
            }
            flow.push(answered);
        }
    }

    fn make_room(&mut self) {
        if self.flows.len() < MAX_FLOWS {
            return;
        }
        // A flood of distinct paths must not push out the routes that recur.
        let worth = |flow: &Flow| (flow.requests.len() > 1, flow.requests.back().map(|request| request.number));
        let mut worths: Vec<_> = self.flows.values().map(worth).collect();
        let (_, median, _) = worths.select_nth_unstable(MAX_FLOWS / 2);
        self.flows.retain(|_, flow| worth(flow) >= *median);
    }

    pub fn backends(&self) -> impl Iterator<Item = &Flow> {
        self.flows.values().filter(|flow| flow.route.is_none())
    }

    pub fn routes<'a>(&'a self, backend: &'a Flow) -> impl Iterator<Item = &'a Flow> {
        self.flows.values().filter(|flow| flow.route.is_some() && flow.backend == backend.backend)
    }
}

impl Flow {
    pub const fn has_succeeded(&self) -> bool {
        self.last_success.is_some()
    }

    /// How many of its requests have succeeded in the whole log.
    pub const fn successes(&self) -> usize {
        self.successes
    }

    fn push(&mut self, request: Answered) {
        self.total += 1;
        self.successes += usize::from(!request.has_failed());
        self.slow += usize::from(request.is_slow());
        self.slow_run = if request.is_slow() { self.slow_run + 1 } else { 0 };
        self.note_revival(request);
        let is_quick = |earlier: &&Answered| earlier.millis.is_some() && !earlier.is_slow() && !earlier.has_failed();
        if request.is_slow() && self.requests.iter().rev().take(TREND).filter(is_quick).count() == TREND {
            self.quick = self.last(TREND);
        }
        // A client error counts only until the route works again.
        while !request.has_failed() && self.requests.pop_back_if(|last| last.is_client_error()).is_some() {}
        if self.requests.len() == MAX_REQUESTS {
            self.requests.pop_front();
        }
        self.requests.push_back(Answered { earlier_success: self.last_success, ..request });
        if !request.has_failed() {
            self.last_success = Some((request.line, request.announced));
        }
    }

    fn note_revival(&mut self, request: Answered) {
        if matches!(request.status, 502 | 503) {
            self.unanswered_run += 1;
            if self.unanswered_run >= TREND {
                self.revival = None;
            }
            return;
        }
        if self.unanswered_run >= TREND {
            self.revival = Some((0, request.number));
        }
        self.unanswered_run = 0;
        if let Some((successes, _)) = &mut self.revival {
            *successes += usize::from(!request.has_failed());
        }
    }

    /// The number of the first request that was answered after a time in which all got 502 or 503, if enough have succeeded since.
    pub fn revived_at(&self) -> Option<usize> {
        self.revival.filter(|(successes, _)| *successes >= MIN_SUCCESSES).map(|(_, number)| number)
    }

    /// The requests since failures last became frequent, whether or not they still are; empty if they never did.
    pub fn since_failures(&self) -> Vec<Answered> {
        let (mut weight, mut start, mut onset) = (0, 0, None);
        for (at, request) in self.requests.iter().enumerate() {
            if !request.has_failed() {
                weight -= usize::from(weight > 0);
                continue;
            }
            if weight == 0 || has_recovered(self.requests.range(start..at)) {
                (weight, start) = (0, at);
            }
            weight += FAILURE_WEIGHT;
            if weight >= MIN_OUTAGE_WEIGHT {
                onset = Some(start);
            }
        }
        let Some(onset) = onset else { return Vec::new() };
        // A stray error after the recovery does not belong to the outage.
        self.requests.range(onset..if start > onset { start } else { self.requests.len() }).copied().collect()
    }

    /// [`Self::since_failures`], if the requests have recovered.
    pub fn past_outage(&self) -> Option<Vec<Answered>> {
        Some(self.since_failures()).filter(|requests| has_recovered(requests.iter()))
    }

    pub fn ends_in_outage(&self) -> bool {
        let requests = self.since_failures();
        !requests.is_empty() && !has_recovered(requests.iter())
    }

    /// The failures that end it, however few. Stack traces leave room for few requests in a tail.
    pub fn last_failures(&self) -> Vec<Answered> {
        let count = self.requests.iter().rev().take_while(|request| request.has_failed()).count();
        self.last(if count > 1 || count == self.requests.len() { count } else { 0 })
    }

    /// The last requests, if they are all slow. A route that is slow every now and then, as with long polling, has none.
    pub fn slow_end(&self) -> Vec<Answered> {
        let (run, earlier) = (self.slow_run, self.slow - self.slow_run);
        self.last(if run >= TREND && earlier * FAILURE_WEIGHT <= self.total - run { TREND } else { 0 })
    }

    /// The usual duration before and after it became many times slower.
    pub fn slowdown(&self) -> Option<(u32, u32)> {
        median_millis(&self.quick).zip(median_millis(&self.slow_end())).filter(|(before, after)| before * SLOWDOWN <= *after)
    }

    pub fn last(&self, count: usize) -> Vec<Answered> {
        self.requests.iter().skip(self.requests.len().saturating_sub(count)).copied().collect()
    }
}

/// Whether the successes at the end are too many for chance, at the rate at which the requests before them failed.
pub fn has_recovered<'a>(requests: impl DoubleEndedIterator<Item = &'a Answered> + Clone) -> bool {
    let successes = requests.clone().rev().take_while(|request| !request.has_failed()).count();
    if successes < MIN_SUCCESSES {
        return false;
    }
    let in_a_row = requests.clone().rev().skip(successes).take_while(|request| request.has_failed()).count();
    let (failed, before) = (failures(requests.clone()), requests.count() - successes);
    // Where most failures came in one run, every request was failing.
    in_a_row >= TREND && 2 * in_a_row > failed || successes >= TREND && successes * failed >= TREND * before
}

/// The request after the last failure.
pub fn start_of_recovery(requests: &[Answered]) -> Option<&Answered> {
    requests.rsplit(Answered::has_failed).next()?.first()
}

pub fn failures<'a>(requests: impl IntoIterator<Item = &'a Answered>) -> usize {
    requests.into_iter().filter(|request| request.has_failed()).count()
}

fn median_millis(requests: &[Answered]) -> Option<u32> {
    let mut all: Vec<u32> = requests.iter().filter_map(|request| request.millis).collect();
    all.sort_unstable();
    all.get(all.len() / 2).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn traffic(requests: impl Iterator<Item = (String, u16)>) -> Traffic {
        let mut traffic = Traffic::new(ObjectRef::pod(None, "web"), Span::default());
        for (path, status) in requests {
            traffic.push(Request { path: &path, status, ..Request::default() }, None, Span::default());
        }
        traffic
    }

    /// `.` succeeds, `x` gets 503 and `r` gets 403.
    #[test]
    fn an_outage_lasts_until_successes_are_too_many_for_chance() {
        for (results, length) in [
            ("...xxxxx", 5),
            ("xxxx", 0),
            ("xxxxxxxxx.", 10),
            ("x..x..x..x..x..x......", 22),
            ("xxxxxxxxxxx......x", 0),
            ("x............x............x............x............x", 0),
            ("x...xxxxxx...", 0),
            (".rrrrr", 5),
            ("rrrrrr", 0),
            (".rrrr.rrrr", 0),
        ] {
            let traffic = traffic(results.chars().map(|mark| ("/cart".to_owned(), [200, 503, 403][".xr".find(mark).unwrap()])));
            let outages = traffic.flows.values().map(Flow::since_failures).filter(|requests| !has_recovered(requests.iter()));
            assert_eq!(outages.map(|requests| requests.len()).max().unwrap_or_default(), length, "{results}");
        }
    }

    #[test]
    fn distinct_paths_neither_grow_the_summary_nor_hide_a_route() {
        let word = |n: u32| n.to_string().bytes().map(|digit| char::from(digit - b'0' + b'a')).collect::<String>();
        for (paths, failures) in [(5_000, 50), (50_000, MAX_REQUESTS)] {
            let traffic = traffic((0..paths).map(|n| if n % 100 == 0 { ("/pay".to_owned(), 500) } else { (format!("/{}", word(n)), 200) }));
            assert!(traffic.flows.len() <= MAX_FLOWS + 1);
            assert!(traffic.flows.values().all(|flow| flow.requests.len() <= MAX_REQUESTS));
            assert_eq!(traffic.flows.values().flat_map(Flow::since_failures).count(), failures);
        }
    }
}
