refusal-paper-incomplete = 该单证所需的内容尚未填齐。请补填后重新生成。
refusal-paper-not-offered = 所选车辆不能生成该单证。原因见单证列表。
refusal-paper-outdated = 该单证打印后内容已有变更。请重新打印、盖章并扫描。
