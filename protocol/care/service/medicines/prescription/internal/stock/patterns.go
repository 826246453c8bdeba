package stock

import "regexp"

// bracketedBrand leaves out words such as (Ⅱ), (缓释) and (无糖型), which name another product.
var bracketedBrand = regexp.MustCompile(`[(（【\[][^\P{Han}型释溶装糖儿用]{2,}[)）】\]]`)
