<?xml version="1.0" encoding="UTF-8"?>
<ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
 <realmCode code="CN"/>
 <typeId root="2.16.840.1.113883.1.3" extension="POCD_MT000040"/>
 <templateId root="2.16.156.10011.2.1.1.16"/>
 <id root="2.16.156.10011.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <code code="HSDC00.01" codeSystem="2.16.156.10011.2.4" codeSystemName="卫生信息共享文档规范编码体系"/>
 <title>成人健康体检</title>
 <effectiveTime value="20300107090000"/>
 <confidentialityCode code="N" codeSystem="2.16.840.1.113883.5.25" codeSystemName="Confidentiality" displayName="正常访问保密级别"/>
 <languageCode code="zh-CN"/>
 <setId/>
 <versionNumber/>
 <recordTarget typeCode="RCT" contextControlCode="OP">
  <patientRole classCode="PAT">
   <id root="2.16.156.10011.1.11" extension="--"/>
   <id root="2.16.156.10011.1.32" extension="R-01"/>
   <id root="2.16.156.10011.2.5.1.4" extension="p1"/>
   <patient classCode="PSN" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.3" extension="990101195003071028"/>
    <name>石大妹</name>
    <administrativeGenderCode code="2" codeSystem="2.16.156.10011.2.3.3.4" codeSystemName="生理性别代码表(GB/T 2261.1)" displayName="女性"/>
    <birthTime value="19500307"/>
    <age value="79" unit="岁"/>
   </patient>
  </patientRole>
 </recordTarget>
 <author typeCode="AUT" contextControlCode="OP">
  <time value="20300107090000"/>
  <assignedAuthor classCode="ASSIGNED">
   <id root="2.16.156.10011.1.7" extension="J07"/>
   <assignedPerson><name>邬示例</name></assignedPerson>
  </assignedAuthor>
 </author>
 <custodian typeCode="CST">
  <assignedCustodian classCode="ASSIGNED">
   <representedCustodianOrganization classCode="ORG" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.5" extension="12990101000000019T"/>
    <name>示范县人民医院</name>
   </representedCustodianOrganization>
  </assignedCustodian>
 </custodian>
 <legalAuthenticator>
  <time/>
  <signatureCode/>
  <assignedEntity>
   <id root="2.16.156.10011.1.4" extension="J07"/>
   <code displayName="责任医生"/>
   <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name>邬示例</name></assignedPerson>
  </assignedEntity>
 </legalAuthenticator>
 <relatedDocument typeCode="RPLC"><parentDocument><id/><setId/><versionNumber/></parentDocument></relatedDocument>
 <componentOf><encompassingEncounter><effectiveTime value="20300107090000"/></encompassingEncounter></componentOf>
 <component>
  <structuredBody>
   <component>
    <section>
     <code code="30954-2" displayName="STUDIES SUMMARY" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE04.30.018.00" displayName="检查（检验）类别" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">血脂</value>
      </observation>
     </entry>
     <entry>
      <organizer classCode="CLUSTER" moodCode="EVN">
       <statusCode/>
       <component>
        <observation classCode="OBS" moodCode="EVN">
         <code code="DE04.30.019.00" displayName="项目代码" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
         <value xsi:type="ST">TG</value>
        </observation>
       </component>
       <component>
        <observation classCode="OBS" moodCode="EVN">
         <code code="DE04.30.020.00" displayName="项目名称" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
         <value xsi:type="ST">甘油三酯</value>
        </observation>
       </component>
       <component>
        <observation classCode="OBS" moodCode="EVN">
         <code code="DE04.30.017.00" displayName="结果代码" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
         <value xsi:type="CD" code="2" codeSystem="2.16.156.10011.2.3.2.38" codeSystemName="检查(检验)结果代码表" displayName="异常"/>
        </observation>
       </component>
       <component>
        <observation classCode="OBS" moodCode="EVN">
         <code code="DE04.30.015.00" displayName="定量结果" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
         <value xsi:type="REAL" value="2.9000"/>
         <entryRelationship typeCode="COMP">
          <observation classCode="OBS" moodCode="EVN">
           <code code="DE06.00.179.00" displayName="报告值" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
           <value xsi:type="ST">2.90</value>
          </observation>
         </entryRelationship>
         <entryRelationship typeCode="COMP">
          <observation classCode="OBS" moodCode="EVN">
           <code code="DE04.30.016.00" displayName="计量单位" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
           <value xsi:type="ST">mmol/L</value>
          </observation>
         </entryRelationship>
         <entryRelationship typeCode="COMP">
          <observation classCode="OBS" moodCode="EVN">
           <code code="DE06.00.179.00" displayName="参考范围" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
           <value xsi:type="ST">0.4-1.7</value>
          </observation>
         </entryRelationship>
         <entryRelationship typeCode="COMP">
          <observation classCode="OBS" moodCode="EVN">
           <code code="DE06.00.179.00" displayName="结果提示" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
           <value xsi:type="ST">偏高</value>
          </observation>
         </entryRelationship>
        </observation>
       </component>
      </organizer>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code displayName="健康评估"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.179.00" displayName="体检结论" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">建议复查</value>
      </observation>
     </entry>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE08.10.013.00" displayName="报告机构名称" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">示范县人民医院</value>
      </observation>
     </entry>
    </section>
   </component>
  </structuredBody>
 </component>
</ClinicalDocument>
