//! One car against twelve rules: this crate, a hand-written closure and the `cel` interpreter, compared as ratios.
//!
//! Run with `cargo bench -p tongguan-rules`. All candidates answer the same rules over the same known facts in the same process.
#![expect(
    clippy::print_stdout,
    clippy::expect_used,
    reason = "a benchmark prints, and stops where it cannot go on"
)]

use std::hint::black_box;

use tongguan_rules::{Pack, decide, evaluate};

#[path = "rules/cel.rs"]
mod cel_peer;
#[path = "rules/closure.rs"]
mod closure;
#[path = "rules/context.rs"]
mod context;
#[path = "rules/measure.rs"]
mod measure;
#[path = "rules/ours.rs"]
mod ours;

use measure::{Contender, prevent_optimisation};

fn main() {
    let (pack, facts, open) = ours::prepare_benchmark();
    let car = closure::Car::sample();
    let rules = closure::benchmark_rules();
    let cel = cel_peer::CelRules::new(&context::facts_as_json());
    assert!(closure::all_rules_hold(&rules, &car) && cel.all_rules_hold());

    let program = pack.program();
    let mut contenders: Vec<Contender<'_>> = vec![
        (
            "closures by hand",
            Box::new(|| {
                prevent_optimisation(closure::all_rules_hold(black_box(&rules), black_box(&car)));
            }),
        ),
        (
            "decide, all facts known",
            Box::new(|| prevent_optimisation(decide(black_box(program), black_box(&facts)))),
        ),
        (
            "decide, two facts open",
            Box::new(|| prevent_optimisation(decide(black_box(program), black_box(&open)))),
        ),
        (
            "evaluate, with texts",
            Box::new(|| prevent_optimisation(evaluate(black_box(&pack), black_box(&facts)))),
        ),
        (
            "cel, compiled once",
            Box::new(|| prevent_optimisation(cel.all_rules_hold())),
        ),
        (
            "load the pack",
            Box::new(|| prevent_optimisation(Pack::load(black_box(ours::TWELVE), &()))),
        ),
    ];
    let nanos = measure::measure_candidates(&mut contenders);
    measure::print_timings(&contenders, &nanos);
    println!("program: {} bytes", program.size());
}
