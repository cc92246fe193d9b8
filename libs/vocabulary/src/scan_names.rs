//! The names under which clerks save the scans of the usual documents.

/// A usual document of an export. All its names are in lower case.
#[derive(Debug, Clone, Copy)]
pub struct UsualDocument {
    /// Its position in a list that offers the documents.
    position: u8,
    /// Its code in the rule packs.
    pub code: &'static str,
    /// The name of its kind in the API.
    pub kind: &'static str,
    /// Whole names that mean it for certain, besides its code.
    names: &'static [&'static str],
    /// Parts of longer names that suggest it, without spaces.
    hints: &'static [&'static str],
}

/// A name may have hints of several documents. The first of them counts.
#[rustfmt::skip]
const USUAL_DOCUMENTS: [UsualDocument; 10] = [
    document(2, "contract-translation", "KIND_CONTRACT_TRANSLATION", &["合同译文"], &["译本", "译文", "翻译", "translation", "перевод"]),
    document(7, "after-sales-confirmation", "KIND_AFTER_SALES_CONFIRMATION", &["售后服务确认书"], &["确认书", "售后", "aftersales", "послепродаж"]),
    document(
        5, "inspection-body-declaration", "KIND_INSPECTION_BODY_DECLARATION", &["检测机构声明", "机构声明"],
        &["机构声明", "机构自我声明", "检测声明", "机构承诺", "bodydeclaration", "декларацияоргана"],
    ),
    document(
        6, "exporter-declaration", "KIND_DESTINATION_STANDARD_DECLARATION", &["目的国标准声明", "声明"],
        &["声明", "承诺书", "准入标准", "declaration", "декларация"],
    ),
    document(4, "inspection-report", "KIND_INSPECTION_REPORT", &["检测报告"], &["检验报告", "检测", "inspection", "осмотр"]),
    document(3, "registration-certificate", "KIND_REGISTRATION_CERTIFICATE", &["登记证书"], &["登记证", "绿本", "registration", "регистрац"]),
    document(8, "modification-proof", "KIND_MODIFICATION_PROOF", &["改装证明"], &["改装", "modification", "переоборуд"]),
    document(10, "commercial-invoice", "KIND_INVOICE", &["发票"], &["发票", "invoice", "инвойс"]),
    document(1, "sales-contract", "KIND_CONTRACT", &["合同", "contract"], &["合同", "contract", "контракт", "договор"]),
    document(9, "exporter-mandate", "KIND_MANDATE", &["委托书"], &[]),
];

const fn document(
    position: u8,
    code: &'static str,
    kind: &'static str,
    names: &'static [&'static str],
    hints: &'static [&'static str],
) -> UsualDocument {
    UsualDocument {
        position,
        code,
        kind,
        names,
        hints,
    }
}

impl UsualDocument {
    /// The codes of all usual documents, in the order in which a list offers them.
    pub fn list_codes() -> impl Iterator<Item = &'static str> {
        let mut documents = USUAL_DOCUMENTS;
        documents.sort_by_key(|document| document.position);
        documents.into_iter().map(|document| document.code)
    }

    /// The document that a whole name means, in lower case and without its extension. This needs nobody's confirmation.
    pub fn find_by_name(name: &str) -> Option<Self> {
        USUAL_DOCUMENTS
            .into_iter()
            .find(|document| document.code == name || document.names.contains(&name))
    }

    /// The document that a name in lower case and without spaces suggests. A person must confirm it.
    pub fn guess_from_name(name: &str) -> Option<Self> {
        USUAL_DOCUMENTS
            .into_iter()
            .find(|document| document.hints.iter().any(|hint| name.contains(hint)))
    }

    /// True if [`Self::guess_from_name`] can give the document with this code.
    pub fn can_be_guessed(code: &str) -> bool {
        Self::find_by_name(code).is_some_and(|document| !document.hints.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guess_agrees_with_every_certain_name() {
        let guessable = USUAL_DOCUMENTS
            .iter()
            .filter(|document| !document.hints.is_empty());

        for document in guessable {
            for name in document.names {
                let guessed = UsualDocument::guess_from_name(name).map(|guessed| guessed.code);
                assert_eq!(guessed, Some(document.code), "{name}");
            }
        }
    }
}
