//! The words that name, deny or doubt a restriction, in Chinese, English and Russian.

use std::sync::LazyLock;

use super::Restriction;
use super::damage::list_damage_terms;
use crate::values::phrases::PhraseMatcher;

/// The meaning of a known word or phrase in a text about a car.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TermMeaning {
    Restriction(Restriction),
    /// A word that names the restriction only under `TextTopic::History`.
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

/// Each restriction with the words that always name it, and those that name it only under `TextTopic::History`.
/// The Chinese words for grave damage come from `tongguan_damage`.
const RESTRICTION_WORDS: [(Restriction, &str, &str); 18] = [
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
        "flood*|water damage*|submerged|утоплен*|затоплен*|топлен*|топляк*|затаплив*|тонул*|после потопа|после наводнен*",
        "water|потоп*|наводнен*",
    ),
    (
        Restriction::Burnt,
        "fire damage*|fire-damage*|burnt|burned|caught fire|горел*|сгорел*|сгоревш*|горевш*|после пожара|возгоран*",
        "fire|fires|burn|пожар|пожара|пожаре|пожары",
    ),
    (
        Restriction::Accident,
        "事故|accident|accidents|accidented|crashed|дтп|авария|аварии|аварий|аварию|аварийный|аварийная|аварийном|битый|битая|битые|бит|бита",
        "碰撞|损伤|受损|collision*|crash|damage|damages|damaged|поврежден*",
    ),
    (
        Restriction::MajorAccident,
        "major accident*|serious accident*|frame damage*|structural damage*|серьезное дтп|серьезного дтп|серьезных дтп",
        "",
    ),
    (
        Restriction::TotalLoss,
        "total loss|totaled|totalled|written off|write-off|write off|writeoff|salvage*|rebuilt title|тотал|тотала|тотальн*|полная гибель",
        "rebuilt",
    ),
    (
        Restriction::FalseOdometer,
        "调表|调过表|里程不实|里程造假|里程篡改|篡改里程|was clocked|is clocked|been clocked|clocked odometer|odometer rollback|odometer rolled back|mileage rolled back|odometer tamper*|tampered odometer|not actual mileage|скручен*|смотан*",
        "clocked",
    ),
    (
        Restriction::DamagedVin,
        "车架号被打磨|车架号打磨|车架号有打磨|打磨车架号|车架号被改|车架号改动|车架号凿改|车架号被凿改|车架号损坏|vin ground off|vin was ground off|vin altered|vin was altered|altered vin|vin tampered|tampered vin|vin removed|vin damaged|damaged vin|vin перебит|вин перебит|перебит vin|перебит вин|vin спилен|вин спилен",
        "",
    ),
    (
        Restriction::DoesNotRun,
        "无法启动|不能启动|启动不了|打不着火|无法行驶|不能行驶|does not run|doesn't run|does not start|doesn't start|won't start|non-runner|non runner|dead engine|не на ходу|не заводится",
        "",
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

pub(super) static TERMS: LazyLock<PhraseMatcher<TermMeaning>> = LazyLock::new(|| {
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
            "已排除|已解除|已解押|已解封|已结清|已还清|free|released|paid off|not found|снят|снята|снято|сняты|погашен*|отсутств*|не был*|не участвовал*|не числит*|не находит*|не найден*|не обнаружен*|не попадал*",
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
    PhraseMatcher::new(restrictions.chain(list_damage_terms()).chain(others))
});

/// Words with which a clause neither affirms nor denies anything, whatever its negations say.
pub(super) static HEDGES: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "无法排除|不能排除|不排除|未排除|没排除|没有排除|未能排除|难以排除|好像|似乎|应该|估计|据说|大概|不保证|不能保证|不敢保证|未确认|不确定|并非无|并非没|不是没|不是无|\
         not ruled out|not be ruled out|cannot rule out|can't rule out|probably|не исключ*|вроде",
    )])
});

/// Words between a negation and a restriction, or between two restrictions, that do not end the negation.
pub(super) static FILLERS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "或|及|和|与|任何|重大|发生|出|过|被|有|车|均|都|记录|历史|情况|存在|or|nor|and|any|a|an|been|had|has|in|involved|under|ever|reported|record|records|history|of|damage|damaged|prior|previous|known|major|и|или|в|под|был*|каких-либо|никаких|серьезн*",
    )])
});

/// Words that a clause may have beside a restriction, and still say just that the car has it.
pub(super) static PLAIN_WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
    PhraseMatcher::new([(
        (),
        "本车|发动机|该车|此车|这台车|车辆|车|均|全部|全是|已经|已|曾经|曾|被|有|过|中|是|为|在|还|仍|目前|现|出|发生|次|和|及|记录|状态|车况|备注|注|法院|银行|司法|轻微|严重|小|年|月|日|去年|前年|年初|年底|暴雨|台风|到|至|座椅|地毯|修好|\
         the|this|it|all|a|an|car|vehicle|engine|is|are|was|were|has|had|have|been|still|currently|previously|and|in|on|with|under|\
         reported|record|history|title|status|condition|note|remark|remarks|active|minor|severe|heavy|damage|damaged|yes|bank|off|odometer|mileage|\
         автомобиль|авто|машина|двигатель|он|она|был*|есть|да|и|в|под|на|после|еще|находится|числится|участвовал*|имеет*|наложен|статус|состояние|пробег|у|банка|\
         регистрационн*|действи*",
    )])
});
