//! Tests of the reader with the model-labelled sentences of `tests/sentences`.

use proptest::prelude::*;

use super::*;

const EXAMPLES: &str = include_str!("../tests/sentences/examples.tsv");
const HELD_OUT: &str = include_str!("../tests/sentences/held_out.tsv");

/// The label that the reader gives a sentence, in the words of the files.
fn classify_sentence(sentence: &str) -> &'static str {
    let mentions = find_repair_event_mentions(sentence);
    let states = |indicator| {
        mentions.iter().any(|mention| {
            mention.indicator == indicator && mention.certainty == Certainty::Certain
        })
    };

    let labels = [
        (RepairEventKind::Flood, "flood"),
        (RepairEventKind::Fire, "fire"),
        (RepairEventKind::TotalLoss, "total_loss"),
        (RepairEventKind::Structural, "structural"),
    ];
    match labels.into_iter().find(|(indicator, _)| states(*indicator)) {
        Some((_, label)) => label,
        None if mentions.iter().any(|mention| mention.indicator.is_damage()) => "doubtful",
        None => "harmless",
    }
}

/// The label and the sentence of each line.
fn labelled_sentences(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.lines()
        .filter(|line| !line.starts_with('#'))
        .map(|line| line.split_once('\t').unwrap())
}

#[test]
fn every_example_repair_text_is_classified_as_labelled() {
    let mistakes: Vec<String> = labelled_sentences(EXAMPLES)
        .filter(|(label, sentence)| classify_sentence(sentence) != *label)
        .map(|(label, sentence)| {
            format!("{sentence}: {}, not {label}", classify_sentence(sentence))
        })
        .collect();

    assert!(mistakes.is_empty(), "{mistakes:#?}");
}

#[test]
fn held_out_sentences_give_few_misses_and_false_alarms() {
    let is_damage = |label: &str| !matches!(label, "harmless" | "doubtful");
    let count = |is_counted: &dyn Fn(&str, &str) -> bool| {
        labelled_sentences(HELD_OUT)
            .filter(|(label, sentence)| is_counted(label, classify_sentence(sentence)))
            .count()
    };

    let missed = count(&|label, found| is_damage(label) && found == "harmless");
    let only_doubted = count(&|label, found| is_damage(label) && found == "doubtful");
    let doubt_missed = count(&|label, found| label == "doubtful" && found == "harmless");
    let accused = count(&|label, found| !is_damage(label) && is_damage(found));
    let needlessly_doubted = count(&|label, found| label == "harmless" && found == "doubtful");

    // These are the figures of docs/reference/figures.md.
    assert_eq!(
        [
            missed,
            only_doubted,
            doubt_missed,
            accused,
            needlessly_doubted
        ],
        [2, 7, 1, 3, 1]
    );
}

#[test]
fn major_component_counts_only_if_the_component_itself_was_replaced() {
    for (text, indicator, is_stated) in [
        ("更换仪表总成", RepairEventKind::Meter, true),
        ("组合仪表更换，检查线路", RepairEventKind::Meter, true),
        ("仪表盘总成", RepairEventKind::Meter, true),
        ("仪表台异响", RepairEventKind::Meter, false),
        ("更换仪表灯", RepairEventKind::Meter, false),
        ("建议更换仪表", RepairEventKind::Meter, false),
        ("更换动力电池总成", RepairEventKind::Battery, true),
        ("电池包开包维修", RepairEventKind::Battery, true),
        ("动力电池检测", RepairEventKind::Battery, false),
        ("更换动力电池冷却液", RepairEventKind::Battery, false),
        ("更换发动机总成，清洗机舱", RepairEventKind::Engine, true),
        ("更换发动机皮带", RepairEventKind::Engine, false),
        ("更换发动机下护板", RepairEventKind::Engine, false),
        ("发动机抖动", RepairEventKind::Engine, false),
        ("主气囊爆开", RepairEventKind::Airbag, true),
        ("召回更换安全气囊", RepairEventKind::Airbag, false),
        ("更换气囊游丝", RepairEventKind::Airbag, false),
        ("网约车保养", RepairEventKind::Commercial, true),
        ("非营运小型轿车保养", RepairEventKind::Commercial, false),
    ] {
        let is_found = find_repair_event_mentions(text).iter().any(|mention| {
            mention.indicator == indicator && mention.certainty == Certainty::Certain
        });

        assert_eq!(is_found, is_stated, "{text}");
    }
}

#[test]
fn a_harmless_clause_never_hides_stated_damage() {
    let sentences_with = |is_wanted: fn(&str) -> bool| {
        labelled_sentences(EXAMPLES).filter(move |(label, _)| is_wanted(label))
    };

    for (_, damage) in sentences_with(|label| !matches!(label, "harmless" | "doubtful")) {
        for (_, harmless) in sentences_with(|label| label == "harmless") {
            for text in [
                format!("{damage}，{harmless}"),
                format!("{harmless}，{damage}"),
            ] {
                assert_ne!(classify_sentence(&text), "harmless", "{text}");
            }
        }
    }
}

proptest! {
    #[test]
    fn repair_text_analysis_never_panics_on_any_order_of_terms(text in "(无|泡水|纵梁|更换|进水|大灯|、|，|检查|x|：){0,60}") {
        for mention in find_repair_event_mentions(&text) {
            prop_assert!(text.contains(mention.word));
        }
    }
}
