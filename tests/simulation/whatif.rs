//! What if a part fails: every case was worked out by hand, from the documentation and the source of Kubernetes and etcd.
//!
//! Each file in `tests/simulation/whatif/` is a paste, or `@PATH` to read it from that file, followed by cases:
//!
//! ```text
//! ### node worker-1                    the failure, as for `porthole whatif --if`
//! ~ v1.33.2 v1.31.9                    replaces text in the paste
//! ! Reason and source
//! #= 40-55 worker-1: NotReady > Act    time in seconds, event and required action: every moment, in order
//! #= works …                           part of something that keeps working
//! #= assumes …                         part of an assumption
//! #= asks kubectl …                    a command for missing information: all must be listed
//! #= ends shop/db-0 stuck, …           the final state of an object
//! #= verdict hangs                     the verdict on a drain
//! #= outcome …, says …, runs …         part of the outcome, part of any moment, a command of any moment
//! #= never …                           text that appears nowhere
//! #= partial                           the case does not list every moment and command
//!
//! ### any                              the single points of failure, worst first
//! #= node cp-1 < etcd cp-1             a failure, and the smaller failures that have the same effect
//! ```

use std::path::Path;

use porthole_explain::whatif::failure::{Failure, read};
use porthole_explain::whatif::ranking::{Point, single_points};
use porthole_explain::whatif::{Course, DrainVerdict, Fate, Moment, course, drain_verdict};
use porthole_model::cluster::Cluster;
use porthole_teach::examples::EXAMPLES;

use crate::support;
use crate::support::fixture::Cases;

/// Compares the simulation with the expectations of a case, and returns the differences.
fn differences(cluster: &Cluster, course: &Course, wanted: &[&str]) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut moments = course.moments.iter();
    for line in wanted {
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        let holds = match word {
            "works" => course.works.iter().any(|it| it.en.contains(rest)),
            "assumes" => course.assumptions.iter().any(|it| it.en.contains(rest)),
            "asks" => course.ask.iter().any(|it| it.command == rest),
            "ends" => rest.split(", ").all(|it| has_ended(course, it)),
            "verdict" => verdict_word(&drain_verdict(cluster, &course.failures[0].of)) == rest,
            "outcome" => course.outcome.en.contains(rest),
            "says" => course.moments.iter().any(|it| it.what.en.contains(rest) || it.act.en.contains(rest)),
            "runs" => course.moments.iter().flat_map(|it| &it.run).any(|it| it.command == rest),
            "never" => !transcript(course).contains(rest),
            "partial" => true,
            when => moments.next().is_some_and(|it| is_moment(it, when, rest)),
        };
        if !holds {
            wrong.push(format!("not so: {line}"));
        }
    }
    if wanted.contains(&"partial") {
        return wrong;
    }
    let asked = |it: &str| wanted.iter().any(|line| line.strip_prefix("asks ") == Some(it));
    wrong.extend(course.ask.iter().filter(|it| !asked(&it.command)).map(|it| format!("asks as well: {}", it.command)));
    wrong.extend(moments.map(|it| format!("one more: {}-{} {}", it.from, it.to, it.what.en)));
    wrong
}

pub fn verdict_word(verdict: &DrainVerdict) -> &'static str {
    match verdict {
        DrainVerdict::Completes => "completes",
        DrainVerdict::Hangs => "hangs",
        DrainVerdict::Fails => "fails",
        DrainVerdict::CannotTell(_) => "cannot tell",
    }
}

fn is_moment(moment: &Moment, when: &str, rest: &str) -> bool {
    let (from, to) = when.split_once('-').unwrap_or((when, when));
    let (what, act) = rest.split_once(" > ").unwrap_or((rest, ""));
    let same_time = (moment.from.to_string(), moment.to.to_string()) == (from.to_owned(), to.to_owned());
    same_time && moment.what.en.contains(what) && moment.act.en.contains(act) && act.is_empty() == moment.act.en.is_empty()
}

/// Checks an expectation such as `shop/db-0 stuck` against the last moment that mentions the object.
fn has_ended(course: &Course, wanted: &str) -> bool {
    let Some((object, fate)) = wanted.split_once(' ') else { return false };
    let is_it = |path: String| path == object || path.ends_with(&format!("/{object}"));
    let last = course.moments.iter().flat_map(|it| &it.touched).rfind(|(id, _)| is_it(id.to_string()));
    last.is_some_and(|(_, it)| word(*it) == fate)
}

fn word(fate: Fate) -> &'static str {
    match fate {
        Fate::Stopped => "stopped",
        Fate::CutOff => "cut-off",
        Fate::Out => "out",
        Fate::Stuck => "stuck",
        Fate::Replaced => "replaced",
        Fate::Weaker => "weaker",
        Fate::Gets => "gets-pods",
    }
}

/// `node cp-1 < etcd cp-1, api-server cp-1`.
fn ranked(cluster: &Cluster) -> Vec<String> {
    let words = |it: &Point| {
        let enough: Vec<String> = it.enough.iter().map(Failure::words).collect();
        let what = it.failure.words();
        if enough.is_empty() { what } else { format!("{what} < {}", enough.join(", ")) }
    };
    single_points(cluster).0.iter().map(words).collect()
}

fn transcript(course: &Course) -> String {
    let moments = course.moments.iter().map(|it| format!("  {}-{} {} > {}\n", it.from, it.to, it.what.en, it.act.en));
    let labelled =
        |word: &'static str, of: &[porthole_base::i18n::Phrase]| of.iter().map(|it| format!("  {word} {}\n", it.en)).collect::<String>();
    let asks = course.ask.iter().map(|it| format!("  asks {}\n", it.command));
    format!("  outcome {}\n", course.outcome.en)
        + &moments.collect::<String>()
        + &labelled("works", &course.works)
        + &labelled("assumes", &course.assumptions)
        + &asks.collect::<String>()
}

#[test]
fn simulations_match_the_cases_worked_out_by_hand() {
    let (mut cases, mut wrong) = (0, String::new());
    let mut files: Vec<_> = std::fs::read_dir(Path::new("tests/simulation/whatif")).unwrap().map(|it| it.unwrap().path()).collect();
    files.sort();
    for path in files {
        let file = Cases::read(&path);
        let included = file.preamble.strip_prefix('@').map(|other| std::fs::read_to_string(other.trim_end()).unwrap());
        let paste = included.unwrap_or(file.preamble);
        for case in &file.cases {
            let (failures, lines) = (case.name.as_str(), &case.input);
            let mut paste = paste.clone();
            for (old, new) in lines.lines().filter_map(|it| it.strip_prefix("~ ")?.split_once(' ')) {
                paste = paste.replace(old, new);
            }
            assert!(lines.lines().any(|it| it.starts_with("! ")), "{failures}: without a source");
            assert!(lines.lines().all(|it| it.is_empty() || it.starts_with(['~', '!'])), "{failures}: an expectation lacks its `#= `");
            let wanted: Vec<&str> = case.expected.iter().map(String::as_str).collect();
            let cluster = support::read(paste).cluster;
            cases += 1;
            if failures == "any" {
                let found = ranked(&cluster);
                if found != wanted {
                    wrong += &format!("{}: the worst are {found:#?}\n", path.display());
                }
                continue;
            }
            let course = course(&cluster, &read(&cluster, failures).unwrap_or_else(|why| panic!("{}: {}", path.display(), why.en)));
            let found = differences(&cluster, &course, &wanted);
            if !found.is_empty() {
                wrong += &format!("{}: {failures}\n  {}\n said:\n{}", path.display(), found.join("\n  "), transcript(&course));
            }
        }
    }
    assert!(cases >= 20, "few cases: {cases}");
    assert!(wrong.is_empty(), "{wrong}");
}

fn healthy() -> Cluster {
    let example = EXAMPLES.iter().find(|it| it.id == "healthy").unwrap();
    support::read(example.files.iter().map(|(_, text)| *text).collect::<Vec<_>>().join("\n")).cluster
}

#[test]
fn without_the_only_ingress_controller_every_site_is_down() {
    let cluster = healthy();
    for failure in ["node worker-1", "drain worker-1"] {
        let course = course(&cluster, &read(&cluster, failure).unwrap());
        assert!(course.outcome.en.starts_with("Every site is down"), "{}", course.outcome.en);
        assert!(course.works.iter().all(|it| !it.en.contains("web-frontend")), "{:?}", course.works);
        assert!(course.affected.first().is_some_and(|it| it.name.starts_with("ingress-nginx-controller")), "{:?}", course.affected);
    }
}

#[test]
fn single_points_are_ranked_by_what_users_lose() {
    let found = ranked(&healthy());
    assert_eq!(found[..3], ["node worker-3", "node cp-3", "node worker-1"], "the database, DNS, the ingress controller");
    assert_eq!(found[4..], ["load-balancer", "node worker-2"], "kubectl, add-ons");
}

#[test]
fn the_outcome_names_the_site_of_a_workload_that_is_down() {
    let pods = "$ kubectl get pods -A -o wide
NAMESPACE   NAME                  READY   STATUS    RESTARTS   AGE   IP           NODE
shop        web-5d8f7c6b9-2x4kz   1/1     Running   0          90d   10.244.0.1   worker-1
";
    let cluster = support::read(format!("{}\n{pods}", include_str!("../support/wrong-selector.yaml").replace("webapp", "web"))).cluster;
    let course = course(&cluster, &read(&cluster, "node worker-1").unwrap());
    assert!(course.outcome.en.starts_with("Users get errors from shop.example.com."), "{}", course.outcome.en);
}
