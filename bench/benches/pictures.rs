//! How long each picture takes to lay out, by the size of the cluster: `make bench`. Prints milliseconds, the median of several runs.
#![expect(clippy::print_stdout, clippy::disallowed_methods, reason = "a benchmark reads the clock and prints what it says")]

use std::time::Instant;

use bench::cluster::text;
use bench::full_or_smoke;
use porthole::layout::layout;
use porthole::layout::request::{LayoutRequest, Picture};
use porthole::session::Session;

const RUNS: usize = 7;

fn main() {
    let pictures = [Picture::Architecture, Picture::Nodes, Picture::Traffic, Picture::Workloads, Picture::Timeline];
    let heading: Vec<String> = pictures.iter().map(|it| format!("{:>22}", format!("{it:?}"))).collect();
    println!("{:<22}{}", "layout, ms (shapes)", heading.concat());
    for nodes in full_or_smoke(vec![1, 3, 6, 100, 500, 5_000], vec![3, 100]) {
        let text = text(nodes, 30);
        // The page draws the same.
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../target/bench/");
        let written = std::fs::create_dir_all(path).and_then(|()| std::fs::write(format!("{path}nodes-{nodes}.txt"), &text));
        if let Err(error) = written {
            println!("{path}: {error}");
        }
        let mut session = Session::default();
        session.add("bench", text.into_bytes());
        let report = session.analyze();
        let row: Vec<String> = pictures
            .into_iter()
            .map(|picture| {
                let request = LayoutRequest { picture, ..LayoutRequest::default() };
                let mut times: Vec<f64> = Vec::new();
                let mut shapes = 0;
                for _ in 0..RUNS {
                    let start = Instant::now();
                    shapes = std::hint::black_box(layout(&report, &request)).shapes();
                    times.push(start.elapsed().as_secs_f64() * 1e3);
                }
                times.sort_by(f64::total_cmp);
                format!("{:>22}", format!("{:.1} ({shapes})", times.get(RUNS / 2).copied().unwrap_or_default()))
            })
            .collect();
        println!("{:<22}{}", format!("{nodes} nodes, {} pods", nodes * 30), row.concat());
    }
}
