### Faults of documents, by their codes in the API. The command line and the console show them.

cli-fault-missing = 缺失
cli-fault-expired = 已过期
cli-fault-dated-after-application = 日期晚于申请日
cli-fault-no-after-sales-terms = 缺少售后条款
cli-fault-no-chinese-translation = 缺少中文译本
cli-fault-not-sealed = 未加盖公章
cli-fault-own-print = 该文件为本系统打印件，尚未盖章
cli-fault-file-not-stored = 尚未上传清晰的扫描件
cli-fault-no-odometer = 未录入表显里程
cli-fault-blank-file = 该文件为空白
cli-fault-another-report = 不是该份报告
cli-fault-issuer-is-subsidiary = 由销售公司出具，须由生产企业出具
cli-fault-issuer-is-dealer = 由经销商出具，须由生产企业出具
cli-fault-issuer-is-modifier = 由改装企业出具，须由生产企业出具
cli-fault-issuer-is-not-manufacturer = 并非生产企业出具
cli-fault-issuer-name-differs = 出具企业与生产企业不符
cli-fault-issuer-not-listed = 生产企业未列入公告
cli-fault-vin-not-listed = 未列明该车架号
cli-fault-destination-missing = 未列明目的国
cli-fault-destination-differs = 目的国不符
cli-fault-no-service-outlet = 未列明服务网点
cli-fault-service-outlet-incomplete = 服务网点信息不全
cli-fault-service-outlet-elsewhere = 服务网点不在目的国
