//! Finds what a text says about events that can bar a car, with negation: 泡水车, 无事故泡水火烧, accident-free, в залоге.
//!
//! Prose is weak: only a clause that says nothing else affirms a restriction. Any other mention that is not plainly denied is asked
//! about, because both a wrong yes and a wrong no cost money.

mod damage;
mod heading;
mod sentence;
mod terms;

use std::sync::LazyLock;

use regex::Regex;
use tongguan_damage::remove_known_terms;

pub(crate) use self::heading::{RestrictionQuestion, parse_restriction_heading};
use self::sentence::Sentence;
use self::terms::{PLAIN_WORDS, TERMS};
use crate::values::phrases::{PhraseMatcher, compile, normalise_case};

/// An event or a legal state that can bar a car from leaving China or from entering a market.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Restriction {
    Stolen,
    Seized,
    Mortgaged,
    CustomsSupervision,
    Scrapped,
    Flooded,
    Burnt,
    Accident,
    MajorAccident,
    TotalLoss,
    FalseOdometer,
    DamagedVin,
    DoesNotRun,
    FormerTaxi,
    FormerRideHailing,
    FormerRental,
    FormerDrivingSchool,
    FormerPolice,
}

impl Restriction {
    /// True for a legal restriction, false for events of the past.
    fn is_legal_state(self) -> bool {
        matches!(
            self,
            Self::Stolen | Self::Seized | Self::Mortgaged | Self::CustomsSupervision
        )
    }
}

/// What a text says about a restriction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MentionPolarity {
    /// A clause says just that the car has it.
    Affirmed,
    /// Nothing denies it, but its clause has other words, which may change the meaning.
    InProse,
    Denied,
    Doubtful,
}

impl MentionPolarity {
    /// True if the grammar of its sentence neither denies nor doubts it.
    pub(crate) fn is_not_denied(self) -> bool {
        matches!(self, Self::Affirmed | Self::InProse)
    }
}

/// A restriction that a text names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RestrictionMention {
    /// The clause that names it, in lower case.
    pub(crate) clause: String,
    pub(crate) restriction: Restriction,
    pub(crate) polarity: MentionPolarity,
}

/// Whether a text is known to speak of the car's history. Only then does "fire" mean fire damage.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TextTopic {
    History,
    Anything,
}

impl TextTopic {
    /// A single word, such as "Fire" under "Status", is about the history of the car. In a longer text it may mean anything.
    pub(crate) fn of_remark(text: &str) -> Self {
        let is_one_word = text.chars().count() <= 12 && !text.contains(' ');
        if is_one_word {
            Self::History
        } else {
            Self::Anything
        }
    }
}

/// The restrictions that a text names or describes, sentence by sentence.
pub(crate) fn find_mentions(text: &str, topic: TextTopic) -> Vec<RestrictionMention> {
    split_sentences(&normalise_case(text).replace('_', " "))
        .flat_map(|sentence| {
            let mut mentions = Sentence::new(sentence, topic).classify_mentions();
            damage::read_damage_in_prose(sentence, &mut mentions);
            mentions
        })
        .collect()
}

fn split_sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split(['。', ';', '!', '\n', '.', '但'])
        .flat_map(|sentence| sentence.split(" but "))
        .flat_map(|sentence| sentence.split(" но "))
}

/// True if a text names a restriction that bars the export, and that no name of a model contains.
pub(crate) fn mentions_bar(text: &str) -> bool {
    // Other hints are names of models too, such as "Taxi" and "Frozen Edition".
    static LEGAL_HINTS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "法院|法拍|冻结|theft*|impound*|repossess*|угон*|розыск*|запрет*|изъят*",
        )])
    });

    let names_bar = |mention: &RestrictionMention| {
        mention.restriction.is_legal_state()
            || matches!(
                mention.restriction,
                Restriction::Scrapped | Restriction::Flooded | Restriction::Burnt
            )
    };
    // Only names count: a fire engine's name describes a fire too.
    split_sentences(&normalise_case(text).replace('_', " "))
        .flat_map(|sentence| Sentence::new(sentence, TextTopic::Anything).classify_mentions())
        .any(|mention| names_bar(&mention))
        || !LEGAL_HINTS.find(&normalise_case(text)).is_empty()
}

/// The first clause of a remark that touches on a loan, a lease, a court, a theft, a former use, the odometer or a wheel on the
/// right in words that [`find_mentions`] does not know, and neither as an offer nor to deny it.
pub(crate) fn find_hint_at_restriction(text: &str, topic: TextTopic) -> Option<String> {
    static HINTS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "按揭|贷款|车贷|欠款|租赁|以租代购|法院|法拍|出租|网约|营运|营转非|教练车|警车|换过仪表|改表|loan|loans|lease|leased|financed|on finance|court order|bailiff*|taxi|uber|rental|driving school|mileage discrepancy|true mileage unknown|кредит*|автокредит*|лизинг*|пристав|приставы|приставов|такси|каршеринг*|автошкол*|корректировка пробега|冻结|欠债|债务|诉讼|被执行|右軚|右置方向盘|finance|debt|debts|pawned|collateral|court|courts|lawsuit*|frozen|impound*|seizure*|repossess*|theft*|wheel on the right|wheel is on the right|wheel on right|wheel at the right|right-hand steering|right hand steering|суд|суда|судом|суде|судебн*|заморож*|долг|долги|долгом|задолженност*|займ*|угон|угона|угоне|розыск*|запрет|запретом|изъят*|фссп|руль с правой",
        )])
    });
    static OFFERS_AND_DENIALS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "可|支持|提供|办理|首付|利率|免息|适合|首选|神器|欢迎|包过|中介|中心|无|没有|没贷款|没按揭|未营运|不营运|已清|已解押|非营运|非出租|非网约|非租赁|不是|从未|已结清|已还清|%|available|offer*|welcome|option*|ideal|suitable|can be arranged|can be financed|facility|ex-lease|off lease|lease return|no|never|not a|without|paid off|возможен|возможна|возможно|можно|оформ*|в кредит|в лизинг|выгодн*|с ндс|для|под такси|подходит|без|нет|не|погашен*|выплачен*|выкуплен*|已解|解除|free|clear|cleared|settled|repaid|released|lifted|arranged|easy|apply|apr|possible|provided|accepted|finance from|low rate*|снят|снята|снято|сняты|закрыт|отсутств*",
        )])
    });
    // Phrases that only look like a hint (a paint, equipment, the end of a denied list, a side that is read elsewhere) or
    // like a denial ("not paid off").
    static LOOKALIKES: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([
            (
                (),
                "frozen white|frozen grey|frozen gray|frozen black|frozen blue|frozen silver|frozen red|frozen bronze|frozen deep|frozen dark|frozen pure|frozen portimao|frozen marina|anti-theft|anti theft|theft alarm|theft deterrent|theft protection|theft insurance|theft warning|от угона|frozen berry|or theft|nor theft|or finance|or debt*|или угон*|steering wheel on the right|steering wheel is on the right|wheel on the right front|wheel on the right rear",
            ),
            (
                (),
                "未解除|没解除|没有解除|没有还|没有结清|not paid|not yet paid|not been paid|not fully paid|never paid|isn't paid|to be paid|not settled|not yet settled|to be settled|not cleared|not yet cleared|not repaid|not yet repaid|not released|not yet released|not lifted|not yet lifted|не погашен*|не выплачен*|не выкуплен*|не закрыт*|не снят*",
            ),
        ])
    });

    normalise_case(text)
        .split([',', '。', ';', '!', '\n', '.'])
        .find(|clause| {
            let rest = LOOKALIKES.remove(clause);
            !HINTS.find(&rest).is_empty()
                && OFFERS_AND_DENIALS.find(&rest).is_empty()
                && find_mentions(clause, topic).is_empty()
        })
        .map(|clause| clause.trim().to_owned())
}

/// The clauses of a remark that say more than a restriction or a steering side. What else they say was not read.
pub(crate) fn list_unread_clauses(text: &str) -> Vec<&str> {
    /// Words for a used car, which say nothing that decides.
    const USED: [&str; 8] = [
        "used",
        "二手",
        "二手车",
        "一手",
        "一手车",
        "准新",
        "准新车",
        "б/у",
    ];
    /// A comma between digits belongs to a number.
    static CLAUSE: LazyLock<Regex> = LazyLock::new(|| compile("(?:[0-9],[0-9]|[^,，。;；!！\n])+"));

    let topic = TextTopic::of_remark(text);
    CLAUSE
        .find_iter(text)
        .map(|clause| clause.as_str())
        .flat_map(|clause| clause.split(". "))
        .map(str::trim)
        .filter(|clause| {
            let words = normalise_case(clause);
            clause.contains(char::is_alphabetic)
                && !USED.contains(&&*words)
                && (find_mentions(clause, topic).is_empty()
                    || !is_plain_clause(&words) && !is_plain_clause(&remove_known_terms(&words)))
                && super::descriptions::find_steering_mention(&words).is_none()
        })
        .collect()
}

/// True for a clause that has nothing but restrictions and words that do not change them.
pub(crate) fn is_plain_clause(clause: &str) -> bool {
    !PLAIN_WORDS
        .remove(&TERMS.remove(clause))
        .contains(char::is_alphabetic)
}
