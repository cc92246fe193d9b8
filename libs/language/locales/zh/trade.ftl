refusal-contract-number-taken = 已有相同编号的合同。请使用该合同，或更换合同编号。
refusal-buyer-link-invalid = 该链接不存在、已过期或已撤回。请向出口企业索取新链接。
refusal-company-missing = 尚未填写企业信息。请先填写企业信息。
