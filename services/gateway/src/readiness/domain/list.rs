//! What a job keeps of the car list from which it was made.

use serde::{Deserialize, Serialize};

/// Headings of columns with data about people, in lower case. Such data belongs in the registry's vault and nowhere else.
const PERSONAL_HEADINGS: [&str; 36] = [
    "姓名",
    "车主",
    "所有人",
    "联系人",
    "联系方式",
    "电话",
    "手机号",
    "身份证",
    "证件号",
    "住址",
    "地址",
    "邮箱",
    "微信",
    "owner",
    "contact",
    "phone",
    "mobile",
    "mail",
    "passport",
    "idnumber",
    "idcard",
    "address",
    "firstname",
    "lastname",
    "fullname",
    "sellername",
    "managername",
    "wechat",
    "фио",
    "фамилия",
    "владелец",
    "контакт",
    "телефон",
    "паспорт",
    "адрес",
    "почта",
];

/// Words that turn a personal heading into one about the car, such as "owners", "Bluetooth phone" or "automobile".
const IMPERSONAL_WORDS: [&str; 12] = [
    "owners",
    "ownership",
    "count",
    "automobile",
    "bluetooth",
    "蓝牙",
    "车载",
    "次数",
    "车主数",
    "报价",
    "图片",
    "链接",
];

/// Name and language of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UploadedListInfo {
    pub(crate) name: String,
    /// ISO 639-1 code.
    pub(crate) language: String,
}

/// The headings, columns, notes and proposed options that the parser found in an uploaded car list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ParsedListDetails {
    pub(crate) headings: Vec<String>,
    pub(crate) notes: Vec<String>,
    pub(crate) proposals: Vec<ProposedReadOption>,
    pub(crate) columns: Vec<ListColumn>,
    /// False for a list of 0.3.0 or earlier, whose listings have at most one price.
    pub(crate) has_both_prices: bool,
}

/// The meaning of a column that was read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ListColumn {
    /// Position among the headings, from 0.
    pub(crate) index: u32,
    pub(crate) field: String,
    pub(crate) title: String,
}

/// An option with which more of a list could be read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ProposedReadOption {
    pub(crate) name: String,
    pub(crate) value: String,
    pub(crate) reason: String,
}

/// True if a heading announces names, addresses, identity numbers or phone numbers of people.
pub(crate) fn is_personal_data_heading(heading: &str) -> bool {
    let heading: String = heading
        .chars()
        .filter(|character| character.is_alphanumeric())
        .flat_map(char::to_lowercase)
        .collect();

    let contains_any = |words: &[&str]| words.iter().any(|word| heading.contains(word));
    contains_any(&PERSONAL_HEADINGS) && !contains_any(&IMPERSONAL_WORDS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn column_headings_with_personal_data_are_detected() {
        for heading in [
            "车主姓名",
            "联系电话",
            "Owner",
            "E-Mail",
            "ID number",
            "Телефон",
        ] {
            assert!(is_personal_data_heading(heading), "{heading}");
        }
        for heading in [
            "名称",
            "Name",
            "Owners",
            "蓝牙/车载电话",
            "Automobile",
            "Владельцы",
        ] {
            assert!(!is_personal_data_heading(heading), "{heading}");
        }
    }
}
