//! Finds what a text says about events that can bar a car, with negation: 泡水车, 无事故泡水火烧, accident-free, в залоге.
//!
//! Prose is weak: only a clause that says nothing else affirms a restriction. Any other mention that is not plainly denied is asked
//! about, because both a wrong yes and a wrong no cost money.

use std::sync::LazyLock;

use crate::values::phrases::{PhraseMatch, PhraseMatcher, normalise_case};
use crate::values::spelling::is_chinese;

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

/// The meaning of a known word or phrase in a text about a car.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TermMeaning {
    Restriction(Restriction),
    /// A word that names the restriction only under [`TextTopic::History`].
    AmbiguousRestriction(Restriction),
    Negation,
    /// Denies the restriction before it, or the one after it: 已解除, не числится.
    Release,
    /// A question, a guess or a guarantee.
    Doubt,
    /// The car cannot be transferred, which usually means a mortgage or a seizure.
    BlockedTransfer,
    /// A harmless phrase that contains another term.
    Neutral,
}

/// Each restriction with the words that always name it, and those that name it only under [`TextTopic::History`].
const RESTRICTION_WORDS: [(Restriction, &str, &str); 16] = [
    (
        Restriction::Stolen,
        "盗抢|被盗|被抢|失窃|赃车|被偷|stolen|theft record|theft recovery|в угоне|угнан*|в розыске|краден*|похищен*",
        "theft*|wanted|угон|угона|угоне|угоны|розыск*",
    ),
    (
        Restriction::Seized,
        "查封|扣押|扣留|被扣|法院冻结|司法冻结|司法锁定|seized|impounded|confiscated|арест*|конфиск*|запрет на рег*|запрет рег*|запретом на рег*|ограничения на рег*|ограничение на рег*",
        "冻结|busted|seizure*|impound|ограничен*|запрет*",
    ),
    (
        Restriction::Mortgaged,
        "抵押|质押|在押|按揭中|按揭未结清|按揭未还清|按揭未还|按揭没还|贷款中|还贷中|分期未结清|分期未还清|融资租赁中|以租代购中|under finance|under lease|still leased|currently leased|в лизинге|лизинг не выплачен|лизинг не погашен|贷款未结清|贷款未还清|贷款没还|贷款未还|债权车|绿本在银行|大本在银行|登记证在银行|loan not paid*|loan not yet paid*|loan is not yet paid*|loan is not paid*|unpaid loan|outstanding loan|loan outstanding|кредит не погашен|кредит не выплачен|непогашенный кредит|птс в банке|mortgage*|lien|liens|pledged|encumb*|outstanding finance|finance outstanding|finance owing|залог*|заложен*|обременен*|в кредите",
        "pledge|repossessed",
    ),
    (
        Restriction::CustomsSupervision,
        "海关监管|customs supervision|таможенный контроль|таможенным контролем",
        "",
    ),
    (
        Restriction::Scrapped,
        "报废|scrapped|for scrap|parts only|утилизирован*|в утиль|на утилизаци*",
        "scrap|junk|утиль|утилизация|списан*",
    ),
    (
        Restriction::Flooded,
        "泡水|水泡|水淹|水浸|浸水|涉水车|泡过水|flood*|water damage*|submerged|утоплен*|затоплен*|топлен*|топляк*|затаплив*|тонул*|после потопа|после наводнен*",
        "涉水|进水|water|потоп*|наводнен*",
    ),
    (
        Restriction::Burnt,
        "火烧|过火|自燃|烧毁|起火|fire damage*|fire-damage*|burnt|burned|caught fire|горел*|сгорел*|сгоревш*|горевш*|после пожара|возгоран*",
        "火灾|fire|fires|burn|пожар|пожара|пожаре|пожары",
    ),
    (
        Restriction::Accident,
        "事故|accident|accidents|accidented|crashed|дтп|авария|аварии|аварий|аварию|аварийный|аварийная|аварийном|битый|битая|битые|бит|бита",
        "碰撞|损伤|受损|collision*|crash|damage|damages|damaged|поврежден*",
    ),
    (
        Restriction::MajorAccident,
        "重大事故|大事故|事故车|结构性损伤|结构损伤|major accident*|serious accident*|frame damage*|structural damage*|серьезное дтп|серьезного дтп|серьезных дтп",
        "",
    ),
    (
        Restriction::TotalLoss,
        "全损|total loss|totaled|totalled|written off|write-off|write off|writeoff|salvage*|rebuilt title|тотал|тотала|тотальн*|полная гибель",
        "rebuilt",
    ),
    (
        Restriction::FalseOdometer,
        "调表|调过表|里程不实|里程造假|里程篡改|篡改里程|was clocked|is clocked|been clocked|clocked odometer|odometer rollback|odometer rolled back|mileage rolled back|odometer tamper*|tampered odometer|not actual mileage|скручен*|смотан*",
        "clocked",
    ),
    (
        Restriction::FormerTaxi,
        "出租车退役|出租退役|退役出租|出租车下线|下线出租|出租转非|出租车转非|原出租车|做过出租|跑过出租|ex-taxi|ex taxi|former taxi|retired taxi|used as a taxi|used as taxi|из такси|из-под такси|после такси|бывшее такси|работал в такси|работала в такси|использовался в такси|использовалась в такси",
        "",
    ),
    (
        Restriction::FormerRideHailing,
        "网约车退役|退役网约|网约车下线|下线网约|网约转非|网约车转非|预约出租转非|跑过网约|跑过滴滴|ex-uber|ex uber|former uber",
        "",
    ),
    (
        Restriction::FormerRental,
        "租赁车退役|退役租赁|租赁转非|ex-rental|ex rental|former rental|из каршеринга|после каршеринга|из проката|после проката",
        "",
    ),
    (
        Restriction::FormerDrivingSchool,
        "教练车退役|退役教练车|驾校退役|ex-driving school|ex driving school|former driving school|из автошколы|после автошколы",
        "",
    ),
    (
        Restriction::FormerPolice,
        "警车退役|退役警车|ex-police|ex police|former police|бывшая полицейская|бывший полицейский",
        "",
    ),
];

static TERMS: LazyLock<PhraseMatcher<TermMeaning>> = LazyLock::new(|| {
    let restrictions = RESTRICTION_WORDS
        .iter()
        .flat_map(|&(restriction, strong, weak)| {
            [
                (TermMeaning::Restriction(restriction), strong),
                (TermMeaning::AmbiguousRestriction(restriction), weak),
            ]
        });
    let others = [
        (
            TermMeaning::Negation,
            "无|非|没有|没|未|不是|不|否|杜绝|排除|拒绝|零|0|no|not|non|none|never|without|zero|false|free of|free from|isn't|wasn't|hasn't|не|без|нет|ни",
        ),
        (
            TermMeaning::Release,
            "已解除|已解押|已解封|已结清|已还清|free|released|paid off|not found|снят|снята|снято|сняты|погашен*|отсутств*|не был*|не участвовал*|не числит*|не находит*|не найден*|не обнаружен*|не попадал*",
        ),
        (
            TermMeaning::Doubt,
            "?|是否|有无|疑似|可能|不确定|不详|未知|不排除|不保|不包|待查|待核|如有|如果|若|包退|退车|赔|if|maybe|may|possibl*|suspect*|unknown|not sure|not checked|если|возможн*|вероятн*|неизвестн*",
        ),
        (
            TermMeaning::BlockedTransfer,
            "不过户|不能过户|无法过户|不可过户|过不了户|cannot be transferred|not transferable|без переоформления|не переоформ*",
        ),
        (
            TermMeaning::Neutral,
            "空调表|色调表|贷款中介|贷款中心|按揭中介|按揭中心|продажа в лизинге|был в лизинге|была в лизинге|盗抢险|自燃险|涉水险|涉水深度|可抵押|免抵押|无级|非常|非营运|非运营|不错|报废期|报废日期|报废年限|报废时间|no of|no. of|anti-theft|anti theft|theft alarm|theft deterrent|floodlight*|flood light*|burnt orange|accident avoidance|accident prevention|collision warning|collision avoidance|fire extinguisher|ограничение скорости",
        ),
    ];
    PhraseMatcher::new(restrictions.chain(others))
});

/// Words between a negation and a restriction, or between two restrictions, that do not end the negation.
static FILLERS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "或|及|和|与|任何|重大|发生|出|过|被|有|车|均|都|记录|历史|情况|存在|or|nor|and|any|a|an|been|had|has|in|involved|under|ever|reported|record|records|history|of|damage|damaged|prior|previous|known|major|и|или|в|под|был*|каких-либо|никаких|серьезн*",
    )])
});

/// Words that a clause may have beside a restriction, and still say just that the car has it.
static PLAIN_WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "本车|该车|此车|这台车|车辆|车|均|全部|全是|已经|已|曾经|曾|被|有|过|中|是|为|在|还|仍|目前|现|出|发生|次|和|及|记录|状态|车况|备注|注|法院|银行|司法|轻微|严重|小|\
         the|this|it|all|a|an|car|vehicle|is|are|was|were|has|had|have|been|still|currently|previously|and|in|on|with|under|\
         reported|record|history|title|status|condition|note|remark|remarks|active|minor|severe|heavy|damage|damaged|yes|bank|off|odometer|mileage|\
         автомобиль|авто|машина|он|она|был*|есть|да|и|в|под|на|после|еще|находится|числится|участвовал*|имеет*|наложен|статус|состояние|пробег|у|банка|\
         регистрационн*|действи*",
    )])
});

/// Words of a heading that leave it a plain question about its restrictions.
static HEADING_FILLERS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "或|及|和|与|有|为|是|曾|已|被|过|发生|车辆|车|状态|情况|记录|历史|次数|排查|is|has|had|was|been|were|in|under|or|and|of|any|car|vehicle|status|state|flag|record*|report*|history|count|number|y|n|yes|check|в|на|и|или|под|ли|был*|есть|наличие|участие|статус|количество|история|да|авто|автомобиль",
    )])
});

/// What stands between two terms.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum GapBetweenTerms {
    /// Nothing, or only fillers and the marks of an enumeration.
    Tight,
    /// Only a comma, or a space in Chinese: the enumeration may go on, or a new statement may begin.
    Loose,
    /// Other words of the same clause.
    Words,
    /// A new clause.
    Clause,
}

impl GapBetweenTerms {
    /// Classifies the text between two terms of a sentence, from byte `start` to byte `end`.
    fn between(sentence: &str, start: usize, end: usize) -> Self {
        let rest = FILLERS.remove(&sentence[start..end]);
        let has_comma = rest.contains([',', '|']);
        if rest.contains(char::is_alphanumeric) {
            return if has_comma { Self::Clause } else { Self::Words };
        }

        let is_chinese_space = rest.contains(' ') && sentence[end..].starts_with(is_chinese);
        if has_comma || is_chinese_space {
            Self::Loose
        } else {
            Self::Tight
        }
    }
}

/// The restrictions that a text names, in order.
pub(crate) fn find_mentions(text: &str, topic: TextTopic) -> Vec<RestrictionMention> {
    let text = normalise_case(text).replace('_', " ");
    text.split(['。', ';', '!', '\n', '.', '但'])
        .flat_map(|sentence| sentence.split(" but "))
        .flat_map(|sentence| sentence.split(" но "))
        .flat_map(|sentence| Sentence::new(sentence, topic).classify_mentions())
        .collect()
}

/// True if a text names a restriction that bars the export, and that no name of a model contains.
pub(crate) fn mentions_bar(text: &str) -> bool {
    find_mentions(text, TextTopic::Anything)
        .iter()
        .any(|mention| {
            mention.restriction.is_legal_state()
                || matches!(
                    mention.restriction,
                    Restriction::Scrapped | Restriction::Flooded | Restriction::Burnt
                )
        })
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

/// Marks that end a clause.
const CLAUSE_MARKS: [char; 9] = [',', '|', '、', '/', '(', ')', '【', '】', '•'];

/// True for a clause that has nothing but restrictions and words that do not change them.
pub(crate) fn is_plain_clause(clause: &str) -> bool {
    !PLAIN_WORDS
        .remove(&TERMS.remove(clause))
        .contains(char::is_alphabetic)
}

/// One sentence, with the known terms that were found in it.
struct Sentence<'a> {
    text: &'a str,
    /// Its restrictions, negations and releases.
    terms: Vec<PhraseMatch<TermMeaning>>,
    has_doubt: bool,
    is_transfer_blocked: bool,
    /// The end of the part in which a clause can be plain: after a label such as "we check:", words are only listed.
    plain_until: usize,
}

impl<'a> Sentence<'a> {
    /// Finds the known terms of a sentence. Words with a second meaning count as restrictions only in a text about the car's
    /// history.
    fn new(text: &'a str, topic: TextTopic) -> Self {
        let matches = TERMS.find(text);
        let has_doubt = matches
            .iter()
            .any(|term| term.meaning == TermMeaning::Doubt);
        let is_transfer_blocked = matches
            .iter()
            .any(|term| term.meaning == TermMeaning::BlockedTransfer);

        let terms = matches
            .into_iter()
            .filter_map(|term| match (term.meaning, topic) {
                (TermMeaning::AmbiguousRestriction(restriction), TextTopic::History) => {
                    Some(PhraseMatch {
                        meaning: TermMeaning::Restriction(restriction),
                        ..term
                    })
                }
                (
                    TermMeaning::AmbiguousRestriction(_)
                    | TermMeaning::Doubt
                    | TermMeaning::BlockedTransfer
                    | TermMeaning::Neutral,
                    _,
                ) => None,
                _ => Some(term),
            })
            .collect();

        Self {
            text,
            terms,
            has_doubt,
            is_transfer_blocked,
            plain_until: text
                .find(':')
                .filter(|colon| {
                    !is_plain_clause(
                        text[..*colon]
                            .rsplit(CLAUSE_MARKS)
                            .next()
                            .unwrap_or_default(),
                    )
                })
                .unwrap_or(text.len()),
        }
    }

    /// The clause in which a term stands. In Chinese, a space ends a clause too.
    fn clause_around(&self, term: &PhraseMatch<TermMeaning>) -> &'a str {
        /// No plain clause is longer on either side of its term, in characters.
        const MAX_CHARS: usize = 60;

        let is_chinese_term = self.text[term.start..].starts_with(is_chinese);
        let ends_clause = |character: char| {
            CLAUSE_MARKS.contains(&character) || is_chinese_term && character == ' '
        };
        let count_bytes = |characters: &mut dyn Iterator<Item = char>| -> usize {
            characters
                .take(MAX_CHARS)
                .take_while(|character| !ends_clause(*character))
                .map(char::len_utf8)
                .sum()
        };

        let start = term.start - count_bytes(&mut self.text[..term.start].chars().rev());
        let end = term.end + count_bytes(&mut self.text[term.end..].chars());
        self.text[start..end].trim()
    }

    /// Decides for each restriction that the sentence names whether it is affirmed, denied or doubtful, from the terms around
    /// it.
    fn classify_mentions(&self) -> Vec<RestrictionMention> {
        // An "or" shows that a list goes on: in "no flood, fire or accident" the "no" covers all three.
        let last_or_position = [" or ", " nor ", " или ", "或", "及"]
            .iter()
            .filter_map(|word| self.text.rfind(word))
            .max();

        let mut mentions: Vec<RestrictionMention> = Vec::new();
        // The index of a negation that denied the restriction before it, and so cannot deny the next one too.
        let mut used_negation = None;
        // The first mention of the enumeration that is being read.
        let mut enumeration_start = 0;
        for (index, term) in self.terms.iter().enumerate() {
            let TermMeaning::Restriction(restriction) = term.meaning else {
                continue;
            };

            let follows_used_negation = used_negation.is_some_and(|negation| negation + 1 == index);
            let polarity = if self.is_answered_yes(index) {
                MentionPolarity::Affirmed
            } else if self.is_said_not_to_be_free(term) {
                MentionPolarity::Doubtful
            } else if self.is_denied_afterwards(index) {
                used_negation = Some(index + 1);
                self.negate_enumeration(index, &mut mentions);
                MentionPolarity::Denied
            } else if index == 0 || follows_used_negation {
                MentionPolarity::Affirmed
            } else {
                let has_later_or = last_or_position.is_some_and(|position| position >= term.end);
                self.polarity_from_preceding_term(index, mentions.last(), has_later_or)
            };

            let clause = self.clause_around(term);
            let continues_prose = mentions.last().is_some_and(|previous| {
                previous.polarity == MentionPolarity::InProse
                    && matches!(
                        self.gap_before(index),
                        GapBetweenTerms::Tight | GapBetweenTerms::Loose
                    )
            });
            let is_plain =
                || is_plain_clause(clause) && !continues_prose && self.plain_until >= term.end;
            mentions.push(RestrictionMention {
                restriction,
                polarity: match polarity {
                    MentionPolarity::Affirmed if !is_plain() => MentionPolarity::InProse,
                    other => other,
                },
                clause: clause.to_owned(),
            });

            // In "seized, mortgaged / stolen cars are refused", the words after the last member speak of all members.
            let last = mentions.len() - 1;
            if last == 0 || self.gap_before(index) != GapBetweenTerms::Tight {
                enumeration_start = last;
            }
            if mentions[last].polarity == MentionPolarity::InProse {
                for member in &mut mentions[enumeration_start..last] {
                    if member.polarity == MentionPolarity::Affirmed {
                        member.polarity = MentionPolarity::InProse;
                    }
                }
                enumeration_start = last;
            }
        }

        if self.has_doubt {
            for mention in &mut mentions {
                if mention.polarity.is_not_denied() {
                    mention.polarity = MentionPolarity::Doubtful;
                }
            }
        }

        // "Cannot be transferred" without a stated legal reason hints at a mortgage.
        let names_reason = mentions.iter().any(|mention| {
            mention.polarity == MentionPolarity::Affirmed && mention.restriction.is_legal_state()
        });
        if self.is_transfer_blocked && !names_reason {
            mentions.push(RestrictionMention {
                restriction: Restriction::Mortgaged,
                clause: self.text.trim().to_owned(),
                polarity: MentionPolarity::Doubtful,
            });
        }
        mentions
    }

    /// The gap between a term and the one before it.
    fn gap_before(&self, term_index: usize) -> GapBetweenTerms {
        GapBetweenTerms::between(
            self.text,
            self.terms[term_index - 1].end,
            self.terms[term_index].start,
        )
    }

    /// Decides whether a restriction that follows a negation or another restriction is affirmed or denied. A negation carries
    /// on through an enumeration, but not into a new clause.
    fn polarity_from_preceding_term(
        &self,
        term_index: usize,
        previous_mention: Option<&RestrictionMention>,
        has_later_or: bool,
    ) -> MentionPolarity {
        let previous = self.terms[term_index - 1];
        let gap = self.gap_before(term_index);

        if matches!(previous.meaning, TermMeaning::Restriction(_)) {
            return match (previous_mention.map(|mention| mention.polarity), gap) {
                (None | Some(MentionPolarity::Affirmed | MentionPolarity::InProse), _)
                | (_, GapBetweenTerms::Clause) => MentionPolarity::Affirmed,
                (Some(MentionPolarity::Denied), GapBetweenTerms::Tight) => MentionPolarity::Denied,
                (Some(MentionPolarity::Denied), GapBetweenTerms::Loose) if has_later_or => {
                    MentionPolarity::Denied
                }
                (Some(MentionPolarity::Denied), GapBetweenTerms::Loose)
                    if self.begins_new_statement(term_index) =>
                {
                    MentionPolarity::Affirmed
                }
                _ => MentionPolarity::Doubtful,
            };
        }

        let has_comma = self.text[previous.end..self.terms[term_index].start].contains(',');
        match gap {
            GapBetweenTerms::Tight => MentionPolarity::Denied,
            GapBetweenTerms::Clause => MentionPolarity::Affirmed,
            GapBetweenTerms::Loose if has_comma => MentionPolarity::Affirmed,
            GapBetweenTerms::Loose | GapBetweenTerms::Words => MentionPolarity::Doubtful,
        }
    }

    /// True if grammar shows that a restriction after a comma is a new statement, to which the earlier negation does not
    /// extend. In "no accidents, stolen" a participle follows a noun; in "без ДТП, под арестом" (no accidents, under
    /// seizure) a new preposition follows "без"; in 无抵押，有查封 a new verb follows.
    fn begins_new_statement(&self, term_index: usize) -> bool {
        let previous = self.terms[term_index - 1];
        let term = self.terms[term_index];
        let is_participle = |term: PhraseMatch<TermMeaning>| {
            let word = &self.text[term.start..term.end];
            word.ends_with("ed") || word == "stolen"
        };

        let after_comma = self.text[previous.end..term.end]
            .rsplit(',')
            .next()
            .unwrap_or_default()
            .trim_start();
        let has_preposition = after_comma.starts_with("под ") || after_comma.starts_with("в ");
        let follows_without = self.text[..previous.start].trim_end().ends_with("без");

        let has_chinese_verb = after_comma.starts_with(['有', '已', '被']);

        has_chinese_verb
            || has_preposition && follows_without
            || is_participle(term) && !is_participle(previous)
    }

    /// True for the term in "not accident-free".
    fn is_said_not_to_be_free(&self, term: &PhraseMatch<TermMeaning>) -> bool {
        let before = self.text[..term.start].trim_end();
        let after = self.text[term.end..].trim_start_matches([' ', '-']);
        after.starts_with("free") && (before.ends_with("not") || before.ends_with("n't"))
    }

    /// True if the term is followed by a word for yes, as in "flooded: yes".
    fn is_answered_yes(&self, term_index: usize) -> bool {
        let rest = self.text[self.terms[term_index].end..].trim_start_matches([' ', ':', '=']);
        ["是", "yes", "есть"].iter().any(|word| {
            rest.strip_prefix(word)
                .is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
        })
    }

    /// True if the next term denies this restriction, as in "flooded: no" or "accident-free". A negation that belongs to the
    /// following words does not, as in "mortgaged, no transfer".
    fn is_denied_afterwards(&self, term_index: usize) -> bool {
        let Some(next) = self.terms.get(term_index + 1) else {
            return false;
        };
        let between = &self.text[self.terms[term_index].end..next.start];
        if between.contains(',')
            || !matches!(
                self.gap_before(term_index + 1),
                GapBetweenTerms::Tight | GapBetweenTerms::Loose
            )
        {
            return false;
        }

        let rest = &self.text[next.end..];
        let following = self.terms.get(term_index + 2);
        let up_to_following = following.map_or(rest, |term| &self.text[next.end..term.start]);
        let clause = up_to_following.split([',', '|']).next().unwrap_or_default();
        let has_words = FILLERS.remove(clause).contains(char::is_alphanumeric);
        let leads_to_term = following.is_some() && clause.len() == up_to_following.len();

        match next.meaning {
            // "flooded free delivery" is not "flood free".
            TermMeaning::Release if &self.text[next.start..next.end] == "free" => {
                !has_words
                    || between == "-"
                    || !self.text[..self.terms[term_index].end].ends_with("ed")
            }
            // A word such as "released" belongs to the next restriction instead, if it stands apart from this one and
            // directly before that one.
            TermMeaning::Release => has_words || !leads_to_term || between.is_empty(),
            TermMeaning::Negation if between.contains(':') => {
                !rest.starts_with(char::is_alphanumeric)
            }
            TermMeaning::Negation => !has_words && !leads_to_term,
            _ => false,
        }
    }

    /// Extends a negation at the end of an enumeration to its earlier members, as in 泡水、火烧均无 ("flood, fire: neither").
    /// Without a word for "all", they become doubtful.
    fn negate_enumeration(&self, last_term_index: usize, mentions: &mut [RestrictionMention]) {
        let between =
            &self.text[self.terms[last_term_index].end..self.terms[last_term_index + 1].start];
        if between.contains(':') {
            return;
        }

        let is_release = self.terms[last_term_index + 1].meaning == TermMeaning::Release;
        for (index, mention) in (1..=last_term_index).rev().zip(mentions.iter_mut().rev()) {
            let follows_restriction =
                matches!(self.terms[index - 1].meaning, TermMeaning::Restriction(_));
            if !follows_restriction || !mention.polarity.is_not_denied() {
                return;
            }
            mention.polarity = match self.gap_before(index) {
                GapBetweenTerms::Tight | GapBetweenTerms::Loose
                    if !is_release && between.contains(['均', '都']) =>
                {
                    MentionPolarity::Denied
                }
                GapBetweenTerms::Tight => MentionPolarity::Doubtful,
                _ => return,
            };
        }
    }
}

/// The restrictions that a heading asks about.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RestrictionQuestion {
    pub(crate) restrictions: Vec<Restriction>,
    /// True if "yes" denies the restrictions, as under 无事故.
    pub(crate) is_negated: bool,
    /// True if other words may change the meaning, as in 抵押金额.
    pub(crate) has_other_words: bool,
}

/// Reads a heading as a question about restrictions; `None` if it names none.
pub(crate) fn parse_restriction_heading(heading: &str) -> Option<RestrictionQuestion> {
    let text = normalise_case(&split_camel_and_snake_case(heading))
        .replace("yes/no", "")
        .replace("是/否", "")
        .replace("да/нет", "");

    let mut question = RestrictionQuestion {
        has_other_words: HEADING_FILLERS
            .remove(&TERMS.remove(&text))
            .contains(char::is_alphabetic),
        ..RestrictionQuestion::default()
    };

    // Words such as "water" and "collision" often name equipment. They count only alone, or together with "damage".
    let mut is_named = !question.has_other_words || text.contains("damage");
    for term in TERMS.find(&text) {
        match term.meaning {
            TermMeaning::Restriction(restriction)
            | TermMeaning::AmbiguousRestriction(restriction) => {
                is_named |= term.meaning == TermMeaning::Restriction(restriction);
                if !question.restrictions.contains(&restriction) {
                    question.restrictions.push(restriction);
                }
            }
            TermMeaning::Negation | TermMeaning::Release => question.is_negated = true,
            TermMeaning::Doubt | TermMeaning::BlockedTransfer | TermMeaning::Neutral => {}
        }
    }

    (is_named && !question.restrictions.is_empty()).then_some(question)
}

/// Puts spaces between the words of `isStolen` and `flood_damage`.
fn split_camel_and_snake_case(name: &str) -> String {
    let mut words = String::new();
    let mut follows_lower_case = false;
    for character in name.chars() {
        if follows_lower_case && character.is_uppercase() {
            words.push(' ');
        }
        words.push(if character == '_' { ' ' } else { character });
        follows_lower_case = character.is_lowercase();
    }
    words
}
