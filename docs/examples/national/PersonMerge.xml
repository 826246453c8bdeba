<PersonMerge xmlns="http://www.chiss.org.cn/rhin/2015">
 <identifier><system value="urn:oid:2.16.156.10011.2.5.1.4"/><value value="p1"/></identifier>
 <priorIdentifier><system value="urn:oid:2.16.156.10011.2.5.1.4"/><value value="p2"/></priorIdentifier>
</PersonMerge>
