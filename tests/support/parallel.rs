//! Runs a loop over fixtures on all cores. Each loop has its own threads: with a shared pool, a job that waits for a `LazyLock` could
//! block the loop that fills it.

use std::panic::resume_unwind;
use std::sync::Mutex;
use std::thread;

/// The results are in the order of the items. A panic in `work` fails the calling test.
pub fn map<T: Send, R: Send>(items: impl IntoIterator<Item = T>, work: impl Fn(T) -> R + Sync) -> Vec<R> {
    let queue = Mutex::new(Vec::from_iter(items).into_iter().enumerate());
    let next = || queue.lock().unwrap().next();
    let drain = || std::iter::from_fn(next).map(|(index, item)| (index, work(item))).collect::<Vec<_>>();
    let mut results = Vec::new();
    thread::scope(|scope| {
        let workers: Vec<_> = (0..thread::available_parallelism().map_or(1, usize::from)).map(|_| scope.spawn(drain)).collect();
        for worker in workers {
            results.extend(worker.join().unwrap_or_else(|panic| resume_unwind(panic)));
        }
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

pub fn for_each<T: Send>(items: impl IntoIterator<Item = T>, work: impl Fn(T) + Sync) {
    map(items, work);
}

#[test]
fn results_keep_their_order() {
    assert_eq!(map(0..1_000, |number| number + 1), (1..=1_000).collect::<Vec<_>>());
}

#[test]
#[should_panic = "fixture 7"]
fn one_failure_fails_the_loop() {
    for_each(0..20, |number| assert!(number != 7, "fixture {number}"));
}
