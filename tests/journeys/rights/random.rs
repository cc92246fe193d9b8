//! Plays seeded random sequences of REST calls around one car, and checks rights, findings and certificates after each step.
//!
//! For more steps: `TONGGUAN_TEST_STEPS=2000 TONGGUAN_TEST_SEED=5 cargo test --workspace --test journeys -- rights::random`.
//! The background workers' timing can change what a seed plays, so the test prints each step.

mod actions;
mod calls;
mod checks;
mod model;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde_json::Value;
use tongguan_testkit::read_number;

use self::actions::Step;
use self::model::{INVITED_BODY, Model};
use super::parties::{BODY, HOLDER_CODE, RIVAL_CODE, RIVALS_BODY};
use crate::platform::{Person, Platform, TO_KAZAKHSTAN, TO_SAUDI_ARABIA, sample_car, text};

/// Each round begins with a certified car on a new platform.
const STEPS_PER_ROUND: u64 = 25;

struct Round {
    platform: Platform,
    model: Model,
    /// Each inspection body with its id.
    bodies: [(Person, Value); 3],
    steps_played: u32,
}

impl Round {
    async fn start(sample: &str) -> Self {
        let platform = Platform::with_holders_car(holders_car(sample)).await;
        let bodies = [
            (BODY, platform.inspection["report"]["body"].clone()),
            (
                INVITED_BODY,
                platform.invite_body(INVITED_BODY, HOLDER_CODE).await,
            ),
            (
                RIVALS_BODY,
                platform.invite_body(RIVALS_BODY, RIVAL_CODE).await,
            ),
        ];

        Self {
            model: Model::new(&platform),
            platform,
            bodies,
            steps_played: 0,
        }
    }

    /// Plays one step, and checks what follows from it. Returns true if the platform accepted the call.
    async fn play(&mut self, step: Step) -> bool {
        let has_right = self.model.has_right(step, &self.platform.case_id);
        let exchange = if has_right {
            self.call(step).await
        } else {
            self.call_without_right(step).await
        };
        self.model.record(step, &exchange, &self.platform.case_id);

        Self::check_is_valid_call(&exchange);
        self.check_no_secret_is_shown(step.person, &exchange);
        self.check_findings_stand().await;
        self.check_certificates().await;
        exchange.is_accepted()
    }
}

/// A sample car with the holder and the body of these tests.
fn holders_car(sample: &str) -> Value {
    let car = sample_car(sample);
    let renamed = car
        .to_string()
        .replace(text(&car["exporter"]["code"]), HOLDER_CODE)
        .replace(
            text(&car["inspection_body"]["organisation"]),
            BODY.organisation,
        );
    serde_json::from_str(&renamed).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_sequence_of_calls_certifies_a_banned_car_erases_a_finding_or_exceeds_a_right() {
    play_rounds(STEPS_PER_ROUND).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a long run: tests/run long"]
async fn long_run_no_sequence_of_calls_certifies_a_banned_car_erases_a_finding_or_exceeds_a_right()
{
    play_rounds(5 * STEPS_PER_ROUND).await;
}

async fn play_rounds(default_steps: u64) {
    let steps = read_number("TONGGUAN_TEST_STEPS").unwrap_or(default_steps);
    let seed = read_number("TONGGUAN_TEST_SEED").unwrap_or(8);
    let mut random = StdRng::seed_from_u64(seed);
    let samples = [TO_SAUDI_ARABIA, TO_KAZAKHSTAN].into_iter().cycle();
    let mut accepted = 0;

    for (number, sample) in (1..=steps.div_ceil(STEPS_PER_ROUND)).zip(samples) {
        println!("round {number} of the seed {seed}");
        let mut round = Round::start(sample).await;

        for _ in 0..STEPS_PER_ROUND {
            let case = round.platform.case().await;
            let step = Step::draw(&mut random, &round.model, &case);
            let is_accepted = round.play(step).await;
            accepted += u64::from(is_accepted);

            // A fresh submission ends the certificate, so only some of the changes that it survives are followed by one.
            if is_accepted
                && step.action.may_affect_judgement()
                && random.random_ratio(1, 3)
                && round.has_live_certificate().await
            {
                round.check_against_fresh_submission().await;
            }
        }

        round.check_against_fresh_submission().await;
        round.platform.stop().await;
    }

    // A platform that refused every call would pass all the checks.
    assert!(
        accepted > steps / 4,
        "{accepted} of {steps} calls were accepted"
    );
}
